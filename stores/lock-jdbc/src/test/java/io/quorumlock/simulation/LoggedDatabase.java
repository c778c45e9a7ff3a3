package io.quorumlock.simulation;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.NameChange;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.jdbc.store.ValueSaves;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * A simulated PostgreSQL, which saves values without reading them first, and keeps a copy
 * of them when it loses its locks.
 */
final class LoggedDatabase extends SimulatedDatabase {

	private final Map<String, Map<String, NameRecord.Value>> logged = new TreeMap<>();

	private final @Nullable Mutant mutant;

	LoggedDatabase(SimulatedClock clock, @Nullable Mutant mutant) {
		super(clock, (tables) -> new LeaseStore(tables, new NodeRules()));
		this.mutant = mutant;
	}

	private boolean knowsCopy() {
		return this.caller != Participation.VERSION_0_4 && this.caller != Participation.OLDER_VERSION;
	}

	@Override
	public List<StoredState> readWithValues(List<String> names, @Nullable SessionId session) {
		return (knowsCopy() && this.mutant != Mutant.COPY_NOT_READ)
				? names.stream().map((name) -> read(name, session).withCopy(copy(name))).toList()
				: readAll(names, session);
	}

	private Map<String, NameRecord.Value> copy(String name) {
		return this.logged.getOrDefault(name, Map.of());
	}

	private Map<String, NameRecord.Value> newest(String name) {
		Map<String, NameRecord.Value> savedValues = new HashMap<>(
				read(name, null).withCopy(copy(name)).name().record().savedValues());
		if (this.mutant == Mutant.COPY_ALWAYS_WINS) {
			savedValues.putAll(copy(name));
		}
		return savedValues;
	}

	@Override
	public Set<String> save(List<ValueSaves> saves, Asker asker) throws SQLException {
		requireWritable();
		Set<String> saved = new HashSet<>();
		for (ValueSaves each : saves) {
			if (knowsCopy() && (owns(each, asker) || this.mutant == Mutant.OWNER_NOT_COMPARED) && save(each)) {
				saved.add(each.name());
			}
		}
		return saved;
	}

	private boolean owns(ValueSaves saves, Asker asker) {
		SessionRecord session = this.rules.living(asker.session(), this);
		NameRecord.Grant grant = name(saves.name()).grant();
		return isPresent() && session != null && session.connection() == asker.connection() && grant != null
				&& grant.isOf(asker.session(), saves.lease());
	}

	private boolean save(ValueSaves saves) {
		NameRecord row = name(saves.name());
		Map<String, NameRecord.Value> savedValues = (this.mutant == Mutant.OTHER_KEYS_DROPPED)
				? new HashMap<>(row.savedValues()) : newest(saves.name());
		for (Operation.SaveValue save : saves.savedValues()) {
			NameRecord.Value former = savedValues.put(save.key(),
					new NameRecord.Value(save.value(), nowMillis() + save.retentionMillis()));
			if (former != null && former.saved().compareTo(save.value()) >= 0
					&& this.mutant != Mutant.REVISION_NOT_COMPARED) {
				return false;
			}
		}
		writeBoth(saves.name(), savedValues, row.highestToken(), row.keptUntil());
		return true;
	}

	@Override
	public boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages)
			throws SQLException {
		boolean changed = super.change(change, asker, messages);
		if (changed && knowsCopy() && !change.next().savedValues().equals(change.former().record().savedValues())
				&& this.mutant != Mutant.RULES_WRITE_NO_COPY) {
			this.logged.put(change.name(), change.next().savedValues());
		}
		return changed;
	}

	@Override
	public boolean add(SessionId id, SessionRecord session) throws SQLException {
		requireWritable();
		if (knowsCopy() && this.mutant != Mutant.TOKENS_NOT_RAISED) {
			List.copyOf(this.logged.keySet())
				.stream()
				.filter((name) -> highestToken(copy(name)) > Math.max(session.incarnation(), name(name).highestToken()))
				.forEach(this::reconcile);
		}
		return super.add(id, session);
	}

	/** Does for one name what the cleanup does. */
	void reconcile(String name) {
		NameRecord row = name(name);
		if (!row.savedValues().equals(copy(name))) {
			Map<String, NameRecord.Value> savedValues = newest(name);
			writeBoth(name, savedValues, Math.max(row.highestToken(), highestToken(savedValues)),
					Math.max(row.keptUntil(), nowMillis() + this.rules.fenceRetentionMillis()));
		}
	}

	private static long highestToken(Map<String, NameRecord.Value> savedValues) {
		return savedValues.values().stream().mapToLong((value) -> value.saved().token()).max().orElse(0);
	}

	private void writeBoth(String name, Map<String, NameRecord.Value> savedValues, long highestToken, long keptUntil) {
		NameRecord row = name(name);
		if (this.mutant != Mutant.VERSION_NOT_RAISED) {
			raiseVersion(name);
		}
		store(name,
				new NameRecord(highestToken, row.grant(), keptUntil, row.queue(), row.queueKeptUntil(), savedValues));
		this.logged.put(name, savedValues);
	}

	/** The rules that can be broken. */
	enum Mutant {

		/** A read looks only at the unlogged row. */
		COPY_NOT_READ,

		/** The copy replaces a newer value of version 0.4. */
		COPY_ALWAYS_WINS,

		/** The first save after a crash overwrites the copy with its own keys. */
		OTHER_KEYS_DROPPED,

		/** A save that the rules have decided writes only the unlogged row. */
		RULES_WRITE_NO_COPY,

		/** A former holder may save. */
		OWNER_NOT_COMPARED,

		/** A late save replaces a newer value of the same holder. */
		REVISION_NOT_COMPARED,

		/** A change that was decided before a save is still stored after it. */
		VERSION_NOT_RAISED,

		/** After a crash, a holder may get a lower token than that of a value. */
		TOKENS_NOT_RAISED

	}

}
