package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedState;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SyncOperation;

/**
 * A node that also sweeps old names, is a witness, and runs the operations of
 * {@code sync-rules.lua}. {@code SyncScriptTests} compares it with that script.
 */
public class SimulatedRedisNode extends SimulatedNode {

	/** Small pages let faults strike in the middle of a pass. */
	private static final int PAGE = 2;

	private static final long SWEPT_AFTER_MICROS = 60_000_000;

	private final Map<String, String> records = new HashMap<>();

	private final Map<String, Claim> claims = new HashMap<>();

	private final List<SyncOperation> received = new ArrayList<>();

	private long swept;

	public SimulatedWitness witness = new SimulatedWitness();

	/** Runs when a page is scanned, which is its first read. */
	Runnable onScan = () -> {
	};

	/** Receives the id of each value that is about to be stored as a copy. */
	BiConsumer<String, NameRecord.Value> onCopy = (id, value) -> {
	};

	public SimulatedRedisNode(SimulatedClock clock) {
		super(clock);
	}

	SimulatedRedisNode(SimulatedClock clock, NodeRules rules) {
		super(clock, rules);
	}

	/** Returns the operations of the copying so far. The caller may clear the list. */
	List<SyncOperation> received() {
		return this.received;
	}

	@Override
	public List<Answer> run(List<Operation> operations, long connection) {
		List<Answer> answers = new ArrayList<>();
		for (Operation operation : operations) {
			if (operation instanceof Declaration declaration) {
				beginIncarnation();
				answers.add(this.takesWrites ? this.witness.answer(declaration, this)
						: new Answer.Failed("refused: MISCONF"));
			}
			else {
				answers.add((operation instanceof SyncOperation sync) ? answer(sync)
						: super.run(List.of(operation), connection).get(0));
			}
		}
		return answers;
	}

	protected Answer answer(SyncOperation operation) {
		this.received.add(operation);
		beginIncarnation();
		if (operation instanceof SyncOperation.ReadRecord read) {
			return new Answer.SyncStatus(incarnation().startedAt(), nowMicros(), votes(),
					this.records.getOrDefault(read.namespace(), ""));
		}
		if (operation instanceof SyncOperation.Scan scan) {
			this.onScan.run();
			return scan(scan);
		}
		if (operation instanceof SyncOperation.Fetch fetch) {
			return new Answer.StatePage(new SavedState(values(fetch.ids()), Map.of(), 0), nowMillis(),
					Operation.ListHeld.BEGINNING);
		}
		if (operation instanceof SyncOperation.Claim claim) {
			return claim(claim);
		}
		if (operation instanceof SyncOperation.WriteRecord write) {
			this.records.put(write.namespace(), write.text());
			return new Answer.Ok();
		}
		return merge((SyncOperation.Merge) operation);
	}

	private Answer claim(SyncOperation.Claim claim) {
		Claim present = this.claims.get(claim.namespace());
		if (present != null && !present.id().equals(claim.id()) && present.until() > nowMillis()) {
			return new Answer.NotOwner();
		}
		this.claims.put(claim.namespace(), new Claim(claim.id(), nowMillis() + claim.millis()));
		return new Answer.Ok();
	}

	private Answer scan(SyncOperation.Scan scan) {
		String after = scan.cursor().substring(1);
		List<String> page = this.names.keySet()
			.stream()
			.filter((name) -> name.compareTo(after) > 0 && includes(scan.namespace(), name))
			.sorted()
			.limit(PAGE)
			.toList();
		List<String> ids = new ArrayList<>();
		Map<String, Long> tokens = new LinkedHashMap<>();
		for (String name : page) {
			NameRecord stored = super.name(name);
			stored.savedValues().keySet().stream().sorted().forEach((key) -> ids.add(key + "/" + name));
			if (stored.highestToken() > 0) {
				tokens.put(name, stored.highestToken());
			}
		}
		return new Answer.StatePage(new SavedState(values(ids), tokens, this.swept), nowMillis(),
				Operation.ListHeld.BEGINNING + ((page.size() < PAGE) ? "" : page.get(PAGE - 1)));
	}

	protected boolean includes(String namespace, String name) {
		return name.startsWith(namespace + "/") || name.startsWith("/");
	}

	private Map<String, Answer.Saved> values(List<String> ids) {
		Map<String, Answer.Saved> values = new LinkedHashMap<>();
		for (String id : ids) {
			NameRecord.Value found = value(id);
			if (found.keptUntil() > nowMillis()) {
				values.put(id, new Answer.Saved(found.saved(), found.keptUntil() - nowMillis()));
			}
		}
		return values;
	}

	/** Returns a value even if it has expired. */
	NameRecord.Value value(String id) {
		String[] parts = id.split("/", 2);
		return super.name(parts[1]).savedValues().getOrDefault(parts[0], new NameRecord.Value(SavedValue.NONE, 0));
	}

	protected Answer merge(SyncOperation.Merge merge) {
		if (!this.takesWrites) {
			return new Answer.Failed("refused: OOM");
		}
		merge.state().values().forEach((id, saved) -> {
			NameRecord.Value copy = new NameRecord.Value(saved.value(), merge.nodeMillis() + saved.remainingMillis());
			if (copy.keptUntil() > nowMillis() && replaces(copy.saved(), value(id).saved())) {
				this.onCopy.accept(id, copy);
				put(id, copy);
			}
		});
		merge.state().highestTokens().forEach((name, token) -> {
			if (raises(token, name(name).highestToken())) {
				this.names.put(name, withToken(super.name(name), token));
			}
		});
		this.swept = Math.max(this.swept, merge.state().sweptToken());
		return new Answer.Ok();
	}

	protected boolean replaces(SavedValue copy, SavedValue own) {
		return copy.compareTo(own) > 0;
	}

	protected boolean raises(long copy, long own) {
		return copy > own;
	}

	void put(String id, NameRecord.Value value) {
		String[] parts = id.split("/", 2);
		NameRecord stored = super.name(parts[1]);
		Map<String, NameRecord.Value> values = new HashMap<>(stored.savedValues());
		values.put(parts[0], value);
		this.names.put(parts[1], new NameRecord(stored.highestToken(), stored.grant(), stored.keptUntil(),
				stored.queue(), stored.queueKeptUntil(), values));
	}

	/** Lets the names that are free and old leave their tokens to all names. */
	void sweep() {
		this.names.replaceAll((name, stored) -> {
			if (stored.grant() != null || stored.highestToken() > nowMicros() - SWEPT_AFTER_MICROS) {
				return stored;
			}
			this.swept = Math.max(this.swept, stored.highestToken());
			return withToken(stored, 0);
		});
	}

	@Override
	public NameRecord name(String name) {
		NameRecord stored = super.name(name);
		return withToken(stored, Math.max(stored.highestToken(), this.swept));
	}

	private NameRecord withToken(NameRecord stored, long token) {
		// Redis forgets a token only when it sweeps the name
		return new NameRecord(token, stored.grant(), Math.max(stored.keptUntil(), nowMillis() + 1), stored.queue(),
				stored.queueKeptUntil(), stored.savedValues());
	}

	@Override
	public void wipe() {
		super.wipe();
		this.records.clear();
		this.claims.clear();
		this.witness.wipe();
		this.swept = 0;
	}

	@Override
	public Runnable snapshot() {
		Runnable rest = super.snapshot();
		Map<String, String> oldRecords = Map.copyOf(this.records);
		long oldSwept = this.swept;
		Runnable declarations = this.witness.snapshot();
		return () -> {
			rest.run();
			declarations.run();
			this.records.putAll(oldRecords);
			this.swept = oldSwept;
		};
	}

	private record Claim(String id, long until) {
	}

}
