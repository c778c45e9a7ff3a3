package io.quorumlock.node.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.testing.ManualTimers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link StoreCleanup}, in virtual time. */
class StoreCleanupTests {

	private static final Duration STEP = Duration.ofMillis(10);

	private final ManualTimers timers = new ManualTimers();

	private final Store store = new Store();

	private final List<Exception> failures = new ArrayList<>();

	/** The time of the timers, and the time that the pages have taken on top of it. */
	private long nanos;

	@Test
	void smallStoreGetsNoBookmark() {
		this.store.pages = 1;
		start();
		pass(Duration.ofSeconds(90));
		assertThat(this.store.purged).containsExactly(0, 0);
		assertThat(this.store.bookmark).isEqualTo(CleanupBookmark.NONE);
	}

	@Test
	void instancesThatLiveForHalfAMinuteGetThroughAllPages() {
		this.store.pages = 1000;
		for (int i = 0; i < 10; i++) {
			StoreCleanup instance = start();
			pass(Duration.ofSeconds(30));
			instance.stop();
		}
		assertThat(this.store.purged).containsAll(IntStream.range(0, 1000).boxed().toList());
	}

	@Test
	void ofAHundredInstancesOneReadsMoreThanTheFirstPage() {
		this.store.pages = 100_000;
		for (int i = 0; i < 100; i++) {
			start();
			pass(Duration.ofMillis(600));
		}
		pass(Duration.ofMinutes(3));
		assertThat(this.store.purged).filteredOn((page) -> page > 0).hasSizeGreaterThan(5000).doesNotHaveDuplicates();
	}

	@Test
	void longPassNeitherSpeedsUpNorKeepsTheFirstPageWaiting() {
		this.store.pages = 100_000;
		start();
		pass(StoreCleanup.FIRST_DELAY.plusMinutes(5));
		this.store.purged.clear();
		pass(Duration.ofMinutes(1));
		assertThat(this.store.purged).containsOnlyOnce(0).hasSizeBetween(1990, 2010);
	}

	@Test
	void passHurriesThroughPagesWithMuchToRemove() {
		this.store.pages = 1000;
		this.store.hasMany = true;
		start();
		pass(StoreCleanup.FIRST_DELAY.plusSeconds(1));
		assertThat(this.store.purged).hasSize(1000);
	}

	@Test
	void slowStoreGetsTwoPagesASecond() {
		this.store.pages = 1000;
		this.store.pageTime = Duration.ofMillis(200);
		start();
		pass(StoreCleanup.FIRST_DELAY.plusSeconds(10));
		assertThat(this.store.purged).hasSize(22);
	}

	@Test
	void failureIsReportedAndTheNextPassGoesOnFromTheBookmark() {
		this.store.pages = 1000;
		this.store.failing = 900;
		start();
		pass(StoreCleanup.FIRST_DELAY.plusSeconds(59));
		assertThat(this.failures).hasSize(1);
		this.store.failing = -1;
		this.store.purged.clear();
		pass(Duration.ofSeconds(30));
		assertThat(this.store.purged).contains(900, 999).doesNotContain(800);
	}

	@Test
	void instanceThatWasPausedLeavesThePassToOthers() {
		this.store.pages = 1000;
		start();
		pass(StoreCleanup.FIRST_DELAY.plusSeconds(1));
		this.nanos += StoreCleanup.CLAIM.toNanos();
		this.store.purged.clear();
		pass(Duration.ofSeconds(10));
		assertThat(this.store.purged).isEmpty();
	}

	@Test
	void stopLeavesNoTimer() {
		this.store.pages = 1000;
		StoreCleanup instance = start();
		pass(StoreCleanup.FIRST_DELAY.plusSeconds(1));
		instance.stop();
		assertThat(this.timers.pending()).isZero();
	}

	private StoreCleanup start() {
		StoreCleanup cleanup = new StoreCleanup(this.timers, this.timers::execute, () -> this.nanos, () -> this.store,
				(failure, isLasting) -> this.failures.add(failure));
		cleanup.start();
		return cleanup;
	}

	private void pass(Duration time) {
		for (long i = time.dividedBy(STEP); i > 0; i--) {
			this.nanos += STEP.toNanos();
			this.timers.advance(STEP);
		}
	}

	/** A store whose pages are numbered. */
	private final class Store implements WorkerConnection {

		private final List<Integer> purged = new ArrayList<>();

		private CleanupBookmark bookmark = CleanupBookmark.NONE;

		private Duration pageTime = Duration.ofMillis(1);

		private int pages;

		private int failing = -1;

		private boolean hasMany;

		@Override
		public Purged purge(String after) throws IOException {
			int page = after.isEmpty() ? 0 : Integer.parseInt(after);
			if (page == this.failing) {
				throw new IOException();
			}
			this.purged.add(page);
			StoreCleanupTests.this.nanos += this.pageTime.toNanos();
			return new Purged((page + 1 < this.pages) ? Integer.toString(page + 1) : "", this.hasMany);
		}

		@Override
		public Optional<String> claimBookmark(Duration claim) {
			if (this.bookmark.isClaimed(nowMillis(), claim)) {
				return Optional.empty();
			}
			moveBookmark(this.bookmark.next(), claim);
			return Optional.of(this.bookmark.next());
		}

		@Override
		public void moveBookmark(String next, Duration claim) {
			this.bookmark = new CleanupBookmark(next, nowMillis() + claim.toMillis());
		}

		private long nowMillis() {
			return StoreCleanupTests.this.nanos / 1_000_000;
		}

		@Override
		public boolean isAlive() {
			return true;
		}

		@Override
		public void run(List<PendingOperation> requests) {
		}

		@Override
		public RegisteredPeers meet(RegisteredLockManager self, String identity, @Nullable PeerNodeSet own) {
			return new RegisteredPeers(identity, List.of());
		}

		@Override
		public Optional<Map<String, RegistryEntry>> members(RegisteredLockManager self) {
			return Optional.empty();
		}

		@Override
		public void withdraw(RegisteredLockManager self) {
		}

		@Override
		public void close() {
		}

		@Override
		public void abort() {
		}

	}

}
