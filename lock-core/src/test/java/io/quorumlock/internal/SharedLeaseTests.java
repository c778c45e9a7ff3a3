package io.quorumlock.internal;

import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.internal.SharedLease.LossSubscription;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SharedLease} of a lease that is lost.
 */
class SharedLeaseTests {

	private final List<Runnable> callbacks = new ArrayList<>();

	private final SharedLease shared = new SharedLease(this, lease());

	private final List<String> told = new ArrayList<>();

	@Test
	void leaseIsAskedOnceAndOnlyIfSomebodyWantsToKnow() {
		assertThat(this.callbacks).isEmpty();
		for (int i = 0; i < 1_000; i++) {
			this.shared.onLost(() -> this.told.add("ended")).end();
		}
		assertThat(this.callbacks).hasSize(1);
		lose();
		assertThat(this.told).isEmpty();
	}

	@Test
	void whatHasEndedIsForgotten() {
		List<WeakReference<Object>> references = new ArrayList<>();
		for (int i = 0; i < 10; i++) {
			Object invocation = new Object();
			references.add(new WeakReference<>(invocation));
			this.shared.onLost(() -> this.told.add(invocation.toString())).end();
		}
		Await.until("the invocations are collected", () -> {
			System.gc();
			return references.stream().allMatch((reference) -> reference.refersTo(null));
		});
		assertThat(this.callbacks).hasSize(1);
	}

	@Test
	void eachOfThoseThatHaveNotEndedIsToldOnceInATaskOfItsOwn() {
		this.shared.onLost(() -> this.told.add("a"));
		this.shared.onLost(() -> this.told.add("b"));
		LossSubscription ended = this.shared.onLost(() -> this.told.add("ended"));
		runCallbacks();
		assertThat(this.told).isEmpty();
		assertThat(ended.end()).isTrue();
		assertThat(this.callbacks).hasSize(3);
		lose();
		assertThat(this.told).containsExactlyInAnyOrder("a", "b");
	}

	@Test
	void callbackThatIsRegisteredAfterTheLossRuns() {
		this.shared.onLost(() -> this.told.add("a"));
		lose();
		this.shared.onLost(() -> this.told.add("b"));
		lose();
		assertThat(this.told).containsExactly("a", "b");
	}

	@Test
	void callbackMayEndAnotherOne() {
		LossSubscription[] subscriptions = new LossSubscription[2];
		for (int i = 0; i < subscriptions.length; i++) {
			int other = 1 - i;
			subscriptions[i] = this.shared.onLost(() -> {
				this.told.add("one");
				subscriptions[other].end();
			});
		}
		lose();
		assertThat(this.told).containsExactly("one");
	}

	private void lose() {
		while (!this.callbacks.isEmpty()) {
			runCallbacks();
		}
	}

	private void runCallbacks() {
		List<Runnable> due = List.copyOf(this.callbacks);
		this.callbacks.clear();
		due.forEach(Runnable::run);
	}

	private Lease lease() {
		return (Lease) Proxy.newProxyInstance(Lease.class.getClassLoader(), new Class<?>[] { Lease.class },
				(proxy, method, args) -> {
					assertThat(method.getName()).isEqualTo("onLost");
					this.callbacks.add((Runnable) args[0]);
					return null;
				});
	}

}
