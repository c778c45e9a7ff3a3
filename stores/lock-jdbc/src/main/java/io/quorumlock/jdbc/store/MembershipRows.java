package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;

import io.quorumlock.node.LineCodec;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.MembershipViewRecord.State;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the roll call and its rows in {@code lock_session}. The column
 * {@code holder} of each row begins with the number of the format.
 * <p>
 * The row {@code r} of the membership view has the id {@code @roll}, in which "roll"
 * stands for the view. The row never expires. Its {@code holder} has the state, the name,
 * the number of members and the time of the first heartbeat. Its
 * {@code connection_number} says until when the view may be good. Its
 * {@code reply_channel} has the number of takers, the time of the next count and the
 * turnover.
 * <p>
 * The row {@code e} of an entry looks like a session to all older versions, which remove
 * it once it has expired. Its {@code holder} has the time at which it was created,
 * {@code connection_number} the name of its view, and {@code reply_channel} the
 * instance's key in {@code lock_instance}.
 */
final class MembershipRows {

	static final String FORMAT = "1";

	static final String VIEW = "'@roll'";

	/** The beginning of the id of an entry. */
	static final String ENTRY = "e.";

	static final String IS_ENTRY = "e.id like '" + ENTRY + "%'";

	static final String ENTERED_AT = "split_part(e.holder, ' ', 2)::int8";

	static final String IS_CURRENT = "starts_with(r.holder, '" + LineCodec.join(FORMAT, word(State.CURRENT)) + " ')";

	static final String NAME = "split_part(r.holder, ' ', 3)::int8";

	static final String TAKERS = "split_part(r.reply_channel, ' ', 1)::int8";

	static final String RECOUNT_AT = "split_part(r.reply_channel, ' ', 2)::int8";

	static final String TURNOVER = "split_part(r.reply_channel, ' ', 3)::int8";

	static final String COLUMNS = ", r.incarnation as view_incarnation, r.holder as view_head, "
			+ "r.connection_number as view_good_until, r.reply_channel as view_counts, "
			+ "e.incarnation as entry_incarnation, " + ENTERED_AT + " as entry_entered_at, "
			+ "e.connection_number as entry_view, e.expires_at as entry_expires_at";

	/** Joins the view, and the entry whose id is the parameter. */
	static final String JOINS = " left join lock_session r on r.id = " + VIEW + " left join lock_session e on e.id = ?";

	/** What the row of the view holds until the first instance has entered. */
	static final StoredMembershipView BLANK = new StoredMembershipView(
			new MembershipViewRecord(0, 0, MembershipView.NONE, State.GIVEN_UP, 0, 0, 0), 0);

	private MembershipRows() {
	}

	/** Returns the column {@code holder} of the view. */
	static String head(MembershipViewRecord record) {
		return LineCodec.join(FORMAT, word(record.state()), record.view().name(), record.view().members(),
				record.calledAt());
	}

	/** Returns the column {@code reply_channel} of the view. */
	static String counts(MembershipViewRecord record, long turnover) {
		return LineCodec.join(record.takers(), record.recountAt(), turnover);
	}

	private static String word(State state) {
		return switch (state) {
			case CURRENT -> "current";
			case OUTDATED -> "outdated";
			case GIVEN_UP -> "given-up";
		};
	}

	private static State state(String word) {
		for (State each : State.values()) {
			if (word(each).equals(word)) {
				return each;
			}
		}
		throw new IllegalArgumentException(word);
	}

	/** Returns the view, or {@code null} if there is none that this version can read. */
	static @Nullable StoredMembershipView readView(ResultSet row) throws SQLException {
		long incarnation = row.getLong("view_incarnation");
		long goodUntil = row.getLong("view_good_until");
		return LineCodec.read(LineCodec.join(row.getString("view_head"), row.getString("view_counts")), (fields) -> {
			if (!fields.next().equals(FORMAT)) {
				return null;
			}
			State state = state(fields.next());
			MembershipView view = new MembershipView(fields.number(), (int) fields.number());
			MembershipViewRecord record = new MembershipViewRecord(incarnation, fields.number(), view, state,
					(int) fields.number(), goodUntil, fields.number());
			return new StoredMembershipView(record, fields.number());
		});
	}

	static @Nullable MembershipEntry readEntry(ResultSet row) throws SQLException {
		long incarnation = row.getLong("entry_incarnation");
		return row.wasNull() ? null : new MembershipEntry(incarnation, row.getLong("entry_entered_at"),
				row.getLong("entry_view"), row.getLong("entry_expires_at"));
	}

}
