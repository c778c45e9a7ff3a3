package io.quorumlock.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;

/**
 * Callers who take locks, read and save, and must notice nothing. Every outcome is
 * checked, whatever the state of the nodes:
 * <ul>
 * <li>Only one of them holds a lock (I1).
 * <li>A call is refused only if others want its lock (I13).
 * <li>Tokens rise, and a read returns the last confirmed value or a later one (I17).
 * <li>A holder keeps its lock, and can read and save (I18).
 * </ul>
 * Each value is a number that rises with each save.
 */
final class CheckedCallers {

	private static final String KEY = "progress";

	/** One save in so many has a short retention. */
	private static final int SHORT_LIVED = 50;

	private final World world;

	private final Map<String, LockRecord> records = new HashMap<>();

	private long saves;

	/**
	 * The instances that have a grant for a name on a server that they cannot reach,
	 * while others cannot reach another server. Such a grant can keep the others from a
	 * quorum; see guarantees.adoc#one-server.
	 */
	final Map<String, Set<String>> strandedGrants = new HashMap<>();

	long grants;

	CheckedCallers(World world) {
		this.world = world;
	}

	/**
	 * Asks for a lock.
	 * @param refused runs if others have the lock until the wait time is over
	 */
	void ask(ChangingQuorum.Instance instance, String name, Duration wait, Consumer<Holder> granted, Runnable refused) {
		LockRecord record = record(name);
		boolean hadRivals = record.callers++ > 0 || record.freeSince + ChangingQuorum.SECOND > this.world.now();
		long call = ++record.calls;
		instance.engine.acquire(LeaseRequest.of(name), wait, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				granted.accept(new Holder(instance, acquired.lease(), record));
				return;
			}
			record.leave();
			require(result instanceof AcquireResult.Contended
					&& (hadRivals || record.calls > call || isBlocked(instance, name)), "I13", "%s did not get %s: %s",
					instance.process, name, result);
			refused.run();
		});
	}

	/** Asks for a lock that the caller must get within the wait time (I15). */
	void get(ChangingQuorum.Instance instance, String name, Duration wait, Consumer<Holder> granted) {
		ask(instance, name, wait, granted,
				() -> require(false, "I15", "%s did not get %s in %s", instance.process, name, wait));
	}

	/** Reads a value without its lock, as a job does to see whether it is paused. */
	void query(ChangingQuorum.Instance instance, String name) {
		checkRead(instance.engine.monitor().queryValue(LockName.of(name), KEY), record(name), () -> false, () -> {
		});
	}

	private void checkRead(CompletionStage<Optional<Checkpoint.Saved>> read, LockRecord record, BooleanSupplier mayFail,
			Runnable next) {
		long before = record.value;
		long expiresAt = record.expiresAt;
		read.whenComplete((found, failure) -> {
			require(failure == null || mayFail.getAsBoolean(), "I18", "%s could not be read: %s", record.name, failure);
			long value = (found != null) ? found.map((saved) -> Long.parseLong(saved.text())).orElse(0L) : before;
			// An earlier value may outlive this one; see guarantees.adoc#one-server
			require(value >= before || this.world.now() >= Math.min(expiresAt, record.expiresAt), "I17",
					"%d was read from %s after %d was confirmed", value, record.name, before);
			next.run();
		});
	}

	private boolean isBlocked(ChangingQuorum.Instance instance, String name) {
		return this.strandedGrants.getOrDefault("sim/" + name, Set.of())
			.stream()
			.anyMatch((owner) -> !owner.equals(instance.process.toString()));
	}

	private LockRecord record(String name) {
		return this.records.computeIfAbsent(name, LockRecord::new);
	}

	private void require(boolean holds, String invariant, String format, Object... arguments) {
		if (!holds) {
			// A future would swallow the violation
			this.world.schedule(0, () -> {
				throw new Violation(invariant, format.formatted(arguments));
			});
		}
	}

	/** A caller that has got its lock. */
	final class Holder {

		private final ChangingQuorum.Instance instance;

		private final Lease lease;

		private final LockRecord record;

		private Holder(ChangingQuorum.Instance instance, Lease lease, LockRecord record) {
			this.instance = instance;
			this.lease = lease;
			this.record = record;
			long token = lease.fencingToken().value();
			CheckedCallers.this.world.note(() -> "granted: %s to %s".formatted(lease, instance.process));
			require(record.lease == null || !record.lease.isHeld(), "I1", "%s is held twice", record.name);
			require(token > record.token, "I17", "%s was granted with the token %d after %d", record.name, token,
					record.token);
			record.lease = lease;
			record.token = token;
			CheckedCallers.this.grants++;
			lease.onLost(() -> require(mayFail(), "I18", "%s has lost %s", instance.process, record.name));
		}

		/** The loss of the lease is checked by itself. */
		private boolean mayFailToUse() {
			return mayFail() || !this.lease.isHeld();
		}

		private boolean mayFail() {
			return isBlocked(this.instance, this.record.name);
		}

		void read(Runnable next) {
			checkRead(this.lease.checkpoint(KEY).readAsync(), this.record, this::mayFailToUse, next);
		}

		void save(Runnable next) {
			long value = ++CheckedCallers.this.saves;
			Duration retention = (value % SHORT_LIVED == 0) ? Duration.ofSeconds(3) : Duration.ofDays(7);
			long expiresAt = CheckedCallers.this.world.now() + retention.toNanos() - ChangingQuorum.SECOND;
			this.lease.checkpoint(KEY).saveAsync(Long.toString(value), retention).whenComplete((done, failure) -> {
				require(failure == null || mayFailToUse(), "I18", "%s could not save %s: %s", this.instance.process,
						this.record.name, failure);
				this.record.value = (failure == null) ? value : this.record.value;
				this.record.expiresAt = (failure == null) ? expiresAt : Math.min(expiresAt, this.record.expiresAt);
				next.run();
			});
		}

		/** Reads, saves and releases. */
		void update(Runnable next) {
			read(() -> save(() -> {
				release();
				next.run();
			}));
		}

		void update() {
			update(() -> {
			});
		}

		void release() {

			this.record.leave();
			this.lease.release();
		}

	}

	/** What has happened to one lock. */
	private final class LockRecord {

		private final String name;

		private long token;

		private long value;

		/** From when a node, or a copy of the value, may have let the value expire. */
		private long expiresAt = Long.MAX_VALUE;

		private Lease lease;

		/** How many callers hold the lock or ask for it. */
		private int callers;

		private long calls;

		/** When a caller last left. Its release needs a moment to reach the nodes. */
		private long freeSince = Long.MIN_VALUE;

		LockRecord(String name) {
			this.name = name;
		}

		void leave() {
			this.callers--;
			this.freeSince = CheckedCallers.this.world.now();
		}

	}

}
