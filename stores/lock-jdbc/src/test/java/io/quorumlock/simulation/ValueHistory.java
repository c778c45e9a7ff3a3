package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One history of holders that save values on a single {@link LoggedDatabase}, which
 * crashes often. Their statements run in any order, their clocks differ, and some are of
 * version 0.4. Each value is the number of its save, so the check does not depend on
 * tokens.
 */
final class ValueHistory {

	private static final String NAME = "job";

	private static final List<String> KEYS = List.of("pause", "run");

	private static final long LONG = Duration.ofHours(1).toMillis();

	private final World world;

	private final LoggedDatabase database;

	private final List<Runnable> statements = new ArrayList<>();

	private final List<Holder> holders = new ArrayList<>();

	private final Map<String, Integer> confirmed = new HashMap<>();

	private final Map<String, Integer> durable = new HashMap<>();

	private int saves;

	private long connection = 1;

	ValueHistory(long seed, LoggedDatabase.@Nullable Mutant mutant) {
		this.world = new World(seed);
		this.database = new LoggedDatabase(new SimulatedClock(this.world, 1, 0), mutant);
	}

	/** Throws a {@link Violation} if a value is lost, or if a former holder saves one. */
	void run() {
		handOver(false);
		for (int i = 0; i < 100; i++) {
			this.world.runFor(1_000_000);
			switch (random(16)) {
				case 0 -> crash();
				case 1 -> handOver(random(2) == 0);
				case 2 -> this.connection++;
				case 3 -> {
					this.database.reconcile(NAME);
					this.durable.putAll(this.confirmed);
				}
				case 4 -> save(this.holders.get(random(this.holders.size())));
				case 5, 6, 7 -> save(this.holders.get(0));
				default -> {
					if (!this.statements.isEmpty()) {
						this.statements.remove(random(this.statements.size())).run();
					}
				}
			}
			KEYS.forEach(this::check);
		}
	}

	/** Version 0.4 cannot raise the tokens, so the present version comes back first. */
	private void crash() {
		this.statements.clear();
		this.database.wipe();
		this.database.restart();
		this.confirmed.clear();
		this.confirmed.putAll(this.durable);
		handOver(false);
	}

	private void handOver(boolean toLegacyVersion) {
		if (!this.holders.isEmpty()) {
			ask(new Operation.Release(this.holders.get(0).session(), 1, NAME));
		}
		SessionId session = new SessionId("holder-" + this.holders.size());
		ask(new Operation.QueryStatus(0));
		ask(new Operation.Open(session, LONG, session.reveal(), "replies"));
		long highestToken = ((Answer.Free) ask(new Operation.QueryOwner(NAME))).highestToken();
		long token = Math.max(highestToken + 1, this.database.nowMicros() + ((random(4) == 0) ? 30_000 : 0));
		assertThat(ask(new Operation.Acquire(session, 1, NAME, token, 1, false))).isEqualTo(new Answer.Granted());
		this.holders.add(0, new Holder(session, token, toLegacyVersion));
	}

	private void save(Holder holder) {
		int number = ++this.saves;
		String key = KEYS.get(random(KEYS.size()));
		boolean holds = holder.equals(this.holders.get(0));
		List<Operation> batch = List.of(new Operation.SaveValue(holder.session(), 1, NAME, key,
				new SavedValue(holder.token(), number, "" + number), LONG));
		this.statements.add(() -> {
			this.database.calledBy(holder.isLegacyVersion() ? Participation.VERSION_0_4 : Participation.SWITCHED_OFF);
			this.database.run(batch, this.connection, this.statements::add, (answers) -> {
				if (answers.get(0) instanceof Answer.Ok) {
					if (!holds) {
						throw new Violation("I12", "A former holder has saved value " + number);
					}
					this.confirmed.merge(key, number, Math::max);
					this.durable.merge(key, holder.isLegacyVersion() ? 0 : number, Math::max);
				}
			});
		});
	}

	private void check(String key) {
		SavedValue found = ((Answer.Saved) ask(new Operation.QueryValue(NAME, key))).value();
		if (Integer.parseInt("0" + found.value()) < this.confirmed.getOrDefault(key, 0)) {
			throw new Violation("I12",
					"Value " + this.confirmed.get(key) + " was confirmed, but a read finds " + found);
		}
	}

	private Answer ask(Operation operation) {
		List<Answer> answers = new ArrayList<>();
		this.database.calledBy(Participation.SWITCHED_OFF);
		this.database.run(List.of(operation), this.connection, Runnable::run, answers::addAll);
		return answers.get(0);
	}

	private int random(int bound) {
		return this.world.random().nextInt(bound);
	}

	private record Holder(SessionId session, long token, boolean isLegacyVersion) {
	}

}
