package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.Mailbox;
import io.quorumlock.node.set.RegisteredLockManager;

/**
 * The statements of the {@link Mailbox}, which consists of {@linkplain MailRow rows} of
 * {@code lock_session}. Their ids begin with {@code @}, so no version takes them for
 * sessions, and every version removes them when they have expired. The table is small,
 * and the queries lock nothing. Each id has a format number and the digest of the
 * namespace.
 */
public final class MailboxRows {

	private static final String COMMAND = "@command:1:";

	private static final String NOTICE = "@notice:1:";

	private static final String INTO = " into lock_session (id, holder, reply_channel, connection_number, "
			+ "expires_at, incarnation) ";

	private final SqlLeaseTables tables;

	private final SqlRunner runner;

	private final String now;

	private final RegisteredLockManager self;

	/** How the ids of the commands of this namespace begin. */
	private final String commands;

	/** How the ids of the notices of this namespace begin. */
	private final String notices;

	public MailboxRows(SqlLeaseTables tables, RegisteredLockManager self) {
		this.tables = tables;
		this.runner = tables.runner;
		this.now = this.runner.dialect.clockMillis();
		this.self = self;
		String namespace = MailRow.digest(self.namespace());
		this.commands = COMMAND + namespace + ":";
		this.notices = NOTICE + namespace + ":";
	}

	/** See {@link Mailbox#find}. */
	public Mailbox.Addressee find(String instance, String channel) throws SQLException {
		Set<String> kinds = this.runner
			.prepare("select s.reply_channel from lock_session s where s.holder = ? and "
					+ SqlNodeStatusTables.IS_SESSION + " and s.expires_at > " + this.now
					+ " order by s.expires_at desc", instance)
			.strings()
			.stream()
			.map((stored) -> PollingMark.kinds(stored, this.self.namespace()))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
		return new Mailbox.Addressee(kinds, kinds == null && mayListen(channel));
	}

	/**
	 * Behind a pooler, an instance can still publish. A message is of use if any instance
	 * is connected directly and listens.
	 */
	private boolean mayListen(String channel) throws SQLException {
		return this.tables.canListen() || (this.runner.dialect == Dialect.POSTGRESQL
				&& this.runner.isTrue(PostgresLeaseTables.hasAdvisoryLock("cast(? as text)"), channel));
	}

	/** Returns the number of rows that the command has taken. */
	public int saveCommand(String instance, String id, String text) throws SQLException {
		return write(MailRow.split(this.commands + id, instance, text, Mailbox.COMMAND_LIFETIME));
	}

	/** Returns the number of rows that have been written or removed. */
	public int saveNotice(String text) throws SQLException {
		String key = this.notices + MailRow.digest(this.self.instance());
		return text.isEmpty() ? this.runner.prepare(this.tables.sql.closeSession, key + ":0").executeUpdate()
				: write(MailRow.split(key, this.self.instance(), text, Mailbox.NOTICE_LIFETIME));
	}

	/** Writes rows in one statement, so that a reader finds all of them or none. */
	private int write(List<MailRow> rows) throws SQLException {
		String values = "values " + rows.stream()
			.map((row) -> "(?, ?, ?, " + row.parts() + ", " + this.now + " + " + row.remainingMillis() + ", 0)")
			.collect(Collectors.joining(", "));
		// Naming the key keeps the rows out of a table that a restore has yet to fill
		String statement = switch (this.runner.dialect) {
			case POSTGRESQL ->
				"insert" + INTO + values + " on conflict (id) do update set " + assignments("%1$s = excluded.%1$s");
			case MYSQL, MARIADB ->
				"insert" + INTO + values + " on duplicate key update " + assignments("%1$s = values(%1$s)");
			case H2 -> "merge" + INTO + "key (id) " + values;
		};
		Object[] parameters = rows.stream().flatMap((row) -> Stream.of(row.id(), row.instance(), row.part())).toArray();
		this.runner.prepareOnce(statement, parameters).executeUpdate();
		return rows.size();
	}

	private static String assignments(String form) {
		return Stream.of("reply_channel", "connection_number", "expires_at")
			.map(form::formatted)
			.collect(Collectors.joining(", "));
	}

	/** See {@link Mailbox#read}. */
	public Mailbox.Mail read(boolean withNotices) throws SQLException {
		String query = "select id, holder, reply_channel, connection_number, expires_at - " + this.now
				+ " from lock_session where expires_at > " + this.now + " and (id like ? and holder = ?";
		SqlCall call = withNotices
				? this.runner.prepare(query + " or id like ?)", this.commands + "%", this.self.instance(),
						this.notices + "%")
				: this.runner.prepare(query + ")", this.commands + "%", this.self.instance());
		List<MailRow.Text> texts = MailRow.join(call.rows((row) -> new MailRow(row.getString(1), row.getString(2),
				row.getString(3), row.getLong(4), row.getLong(5))));
		return new Mailbox.Mail(
				texts.stream()
					.filter((each) -> each.key().startsWith(this.commands))
					.map((each) -> new Mailbox.Command(each.key().substring(this.commands.length()), each.text(),
							Mailbox.COMMAND_LIFETIME.minus(each.remaining())))
					.toList(),
				texts.stream()
					.filter((each) -> each.key().startsWith(this.notices))
					.map((each) -> new Mailbox.Notice(each.instance(), each.text(),
							Mailbox.NOTICE_LIFETIME.minus(each.remaining())))
					.toList());
	}

}
