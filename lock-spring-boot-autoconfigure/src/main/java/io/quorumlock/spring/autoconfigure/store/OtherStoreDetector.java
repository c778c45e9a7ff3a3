package io.quorumlock.spring.autoconfigure.store;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.nodeset.NodeSetConflict;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import io.quorumlock.time.TracingSuppression;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Detects instances of the same application that keep their locks in a different store.
 * Such instances do not exclude each other. This can happen without any change to the
 * lock properties, for example when a release adds Spring Data Redis and the library
 * therefore chooses Redis instead of the database.
 * <p>
 * The detector searches each {@link UnusedStoreProbe} for registered instances, and
 * reports them to the {@link NodeSetGuard}, which decides whether this instance may take
 * locks. The constructor runs the first search, so that a conflict can stop the startup.
 * The search is then repeated until shutdown, because an instance that starts later may
 * have no connection to this instance's store, and so cannot notice the conflict itself.
 * <p>
 * The search is optional, and runs the code of the application's clients. Whatever they
 * throw, even an {@link Error}, therefore ends neither the startup nor later searches.
 * <p>
 * Each store is searched on its own thread. The guard reads the results from the volatile
 * field {@code seen}, and compares them on the engine's thread.
 */
public final class OtherStoreDetector implements AutoCloseable {

	private static final Logger logger = Loggers.get(OtherStoreDetector.class);

	/** How long a store that does not respond may delay the startup. */
	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	/**
	 * The pauses between searches. The first pauses are short, because instances that
	 * start at the same time miss each other in their first search.
	 */
	private static final IntervalFunction PAUSES = IntervalFunction.ofExponentialBackoff(500, 2, 60_000);

	/**
	 * The time within which every running instance registers again after a store was
	 * emptied or down.
	 */
	private static final Duration REREGISTRATION_TIME = Duration.ofSeconds(75);

	/**
	 * The time within which every running instance registers again after a table lock,
	 * during which its entry may have expired.
	 */
	private static final Duration UNBLOCKING_TIME = Duration.ofSeconds(15);

	private final List<PolledStore> stores;

	private final LockProperties properties;

	private final boolean isNamed;

	private final RegisteredLockManager member;

	private final Ticker ticker;

	/** Runs the first search, and waits for it for at most {@link #TIMEOUT}. */
	OtherStoreDetector(Stream<UnusedStoreProbe.Finder> finders, LockProperties properties, LockSettings settings,
			QuorumSettings quorum, Ticker ticker) {
		this.properties = properties;
		this.ticker = ticker;
		this.isNamed = settings.isNamed();
		// The detector registers under its own id, because one of the other stores may be
		// the very store that keeps this instance's locks.
		this.member = settings.member(quorum).forAtLeast(Duration.ofMinutes(3));
		this.stores = finders.flatMap(OtherStoreDetector::find).map(PolledStore::new).toList();
		inAll((store) -> store.poll(null), TIMEOUT);
		this.stores.stream().filter((store) -> store.seen == null).forEach((store) -> store.skip("no answer in time"));
	}

	private static Stream<UnusedStoreProbe> find(UnusedStoreProbe.Finder finder) {
		try {
			return finder.stores().stream();
		}
		catch (InvalidLockPropertyException ex) {
			// This is a mistake in the settings, and not a failure of the search.
			throw ex;
		}
		catch (Throwable ex) {
			logSkipped("another store of the application", ex.getClass().getSimpleName());
			return Stream.empty();
		}
	}

	private static void logSkipped(String store, String reason) {
		logger.info("Could not check whether other instances keep their locks in {} ({}). This matters only if "
				+ "instances of this application may use different stores", store, reason);
	}

	private void inAll(Consumer<PolledStore> task, Duration timeout) {
		CompletableFuture<?>[] tasks = this.stores.stream()
			.map((store) -> CompletableFuture.runAsync(TracingSuppression.task(() -> task.accept(store)), store.thread))
			.toArray(CompletableFuture<?>[]::new);
		Waits.atMost(timeout, CompletableFuture.allOf(tasks));
	}

	/**
	 * Returns guard settings that include the instances found in other stores. A conflict
	 * only causes a warning if the application has no name, because two unnamed
	 * applications may be unrelated. The same holds if {@code lock.nodes} is set and
	 * {@code lock.node-set-conflict} is {@code warn}.
	 */
	NodeSetGuardSettings inform(NodeSetGuardSettings guard) {
		boolean isAccepted = this.properties.nodes() != null
				&& this.properties.nodeSetConflict() == NodeSetConflict.WARN;
		return guard.withOtherStores(() -> this.stores.stream()
			.flatMap((store) -> Stream.ofNullable(store.seen))
			.flatMap(List::stream)
			.toList(), this.isNamed && !isAccepted);
	}

	/**
	 * Throws an exception if the store that the library has chosen by itself differs from
	 * the store of other instances. A rolling update then stops while the old instances
	 * are still serving.
	 */
	void requireSameStore(NodeSetGuard guard, String own, StoreTypes types) {
		PeerNodeSet other = guard.obstacle();
		if (other == null || !this.isNamed || isHidden(other) || !(other.elsewhere() || other.quorum() > 1)) {
			return;
		}
		List<String> theirs = other.nodes().values().stream().map(types::entryOf).sorted().toList();
		String stay = String.join(",", theirs);
		String remedy = stay.equals(own)
				? "Let both instances use the same server and the same database; see @LockDataSource"
				: "To keep them there, set 'lock.nodes=" + stay + "'" + (theirs.contains(own) ? ""
						: ". To move them, first roll out 'lock.nodes=" + stay + "," + own + "'");
		throw InvalidLockPropertyException.notSet("lock.nodes",
				"instance " + other.instance() + " keeps the same locks in '" + stay
						+ "' and this one would keep them in '" + own + "', so that both could hold the same lock",
				remedy + ". Add to each URI the password that it needs. The page 'Stores' of the reference has all "
						+ "steps. If the other instance is the one that uses the wrong store, stop it. An instance "
						+ "that was killed stays registered for up to three minutes");
	}

	private static boolean isHidden(PeerNodeSet peer) {
		return peer.instance().equals(UnusedStoreProbe.HIDDEN);
	}

	/** Starts the repeated search. Called once the nodes are connected. */
	void start(NodeSetGuard guard, Timers timers) {
		this.stores.forEach(
				(store) -> store.thread.execute(TracingSuppression.task(() -> store.keepPolling(guard, timers, 1))));
	}

	@Override
	public void close() {
		inAll(PolledStore::leave, Duration.ofSeconds(1));
		this.stores.forEach((store) -> store.thread.shutdownNow());
		this.stores.forEach(PolledStore::close);
	}

	/** A store that is polled. Each has its own thread, because a store may hang. */
	private final class PolledStore {

		private final UnusedStoreProbe store;

		private final ScheduledThreadPoolExecutor thread;

		/**
		 * The instances found in the store, or {@code null} before the first search has
		 * ended. They are kept while the store cannot be read, because they may still be
		 * able to reach it.
		 */
		private volatile @Nullable List<PeerNodeSet> seen;

		/** The identity of the store's data, which changes when the store is emptied. */
		private String identity = "";

		/**
		 * The instances that were registered when the store was emptied or went down, and
		 * have not registered again. They count as present for a while, because they may
		 * still be running.
		 */
		private List<PeerNodeSet> missing = List.of();

		private long missingSince;

		PolledStore(UnusedStoreProbe store) {
			CustomizableThreadFactory threads = new CustomizableThreadFactory("lock-stores-");
			threads.setDaemon(true);
			this.store = store;
			this.thread = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
			this.thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		}

		@SuppressWarnings("FutureReturnValueIgnored")
		void keepPolling(NodeSetGuard guard, Timers timers, int polls) {
			poll(OtherStoreDetector.this.isNamed ? guard.nodeSet() : null);
			timers.execute(guard::compare);
			// While a conflict keeps this instance from taking locks, search often, to
			// notice soon that the other instances are gone.
			int next = (guard.obstacle() != null) ? 1 : polls + 1;
			this.thread.schedule(TracingSuppression.task(() -> keepPolling(guard, timers, next)),
					PAUSES.apply(Math.min(next, 10)), TimeUnit.MILLISECONDS);
		}

		void poll(@Nullable PeerNodeSet own) {
			try {
				RegisteredPeers found = this.store.readPeers(OtherStoreDetector.this.member, own);
				if (!found.identity().equals(this.identity)) {
					this.identity = found.identity();
					expectReturn();
				}
				List<PeerNodeSet> present = found.others().stream().map(PeerNodeSet::foundElsewhere).toList();
				this.missing = this.missing.stream()
					.filter((peer) -> mayReturn(peer) && !present.contains(peer))
					.toList();
				this.seen = Stream.concat(present.stream(), this.missing.stream()).toList();
			}
			catch (Throwable ex) {
				expectReturn();
				if (this.seen == null) {
					// Log only the class, because a driver may quote the URL in the
					// message.
					skip(ex.getClass().getSimpleName());
				}
			}
		}

		private boolean mayReturn(PeerNodeSet peer) {
			Duration time = isHidden(peer) ? UNBLOCKING_TIME : REREGISTRATION_TIME;
			return OtherStoreDetector.this.ticker.nanos() - this.missingSince < time.toNanos();
		}

		/** Keeps counting the known instances while they may have to register again. */
		private void expectReturn() {
			this.missing = Objects.requireNonNullElse(this.seen, List.of());
			this.missingSince = OtherStoreDetector.this.ticker.nanos();
		}

		void skip(String reason) {
			this.seen = List.of();
			logSkipped("the store behind the bean '" + this.store.name() + "'", reason);
		}

		void leave() {
			this.thread.shutdown();
			try {
				this.store.leave(OtherStoreDetector.this.member);
			}
			catch (Throwable ex) {
				// The entry expires by itself.
			}
		}

		void close() {
			try {
				this.store.close();
			}
			catch (Throwable ex) {
				// The store that keeps the locks still has to be closed.
			}
		}

	}

}
