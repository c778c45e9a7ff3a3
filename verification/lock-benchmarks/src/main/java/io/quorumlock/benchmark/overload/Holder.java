package io.quorumlock.benchmark.overload;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.quorumlock.benchmark.contestant.Locks;

/** A thread that holds one lock while a fault lasts, and checks it every second. */
final class Holder {

	private final CountDownLatch over = new CountDownLatch(1);

	private final CompletableFuture<Boolean> kept = new CompletableFuture<>();

	/** Returns once the lock is held. */
	Holder(Locks locks) throws InterruptedException {
		CountDownLatch begun = new CountDownLatch(1);
		new Thread(() -> {
			try {
				Locks.Held held = Objects.requireNonNull(locks.acquire(Calls.newName()));
				begun.countDown();
				boolean throughout = true;
				while (!this.over.await(1, TimeUnit.SECONDS)) {
					throughout &= held.isHeld().call();
				}
				throughout &= held.isHeld().call();
				held.release().close();
				this.kept.complete(throughout);
			}
			catch (Exception ex) {
				this.kept.complete(false);
				begun.countDown();
			}
		}, "holder").start();
		begun.await();
	}

	/** Releases the lock, and says whether the library had kept it. */
	String finish() {
		this.over.countDown();
		return this.kept.join() ? "kept" : "lost";
	}

}
