package io.quorumlock.election.term;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a {@link LeaderGate} whose lease is lost.
 */
class LeaderGateTests {

	private final List<String> told = new ArrayList<>();

	private Runnable meanwhile = () -> {
	};

	private final LeaderGate term = new LeaderGate(lease(), Runnable::run, () -> this.told.add("idle"));

	@Test
	void workUnderWayIsToldAndNoneBegins() {
		this.term.open();
		Lease permit = this.term.enter();
		assertThat(permit).isNotNull();
		permit.onLost(() -> this.told.add("lost"));
		this.term.cancelWork();
		assertThat(this.told).containsExactly("lost");
		assertThat(permit.isHeld()).isFalse();
		assertThat(this.term.enter()).isNull();
		assertThat(this.term.inFlight()).isOne();
		permit.close();
		permit.close();
		assertThat(this.term.inFlight()).isZero();
		assertThat(this.told).containsExactly("lost", "idle");
	}

	// A listener that is interrupted asks the work lease of its container for the reason
	@Test
	void allWorkHasLostItsLeaseBeforeAnyIsTold() {
		this.term.open();
		List<Lease> work = List.of(this.term.enter(), this.term.enter());
		work.forEach((each) -> each.onLost(() -> this.told.add(work.stream().filter(Lease::isHeld).count() + " held")));
		this.term.cancelWork();
		assertThat(this.told).containsExactly("0 held", "0 held");
	}

	@Test
	void permitIsNotHandedOutWhilePermitsAreCancelled() {
		this.term.open();
		this.meanwhile = this.term::cancelWork;
		assertThat(this.term.enter()).isNull();
		assertThat(this.term.inFlight()).isZero();
	}

	@Test
	void permitIsNotHandedOutWhileTheGateCloses() {
		this.term.open();
		this.meanwhile = this.term::close;
		assertThat(this.term.enter()).isNull();
		assertThat(this.term.inFlight()).isZero();
		assertThat(this.told).containsExactly("idle");
	}

	private Lease lease() {
		return (Lease) Proxy.newProxyInstance(Lease.class.getClassLoader(), new Class<?>[] { Lease.class },
				(proxy, method, args) -> {
					assertThat(method.getName()).isEqualTo("isHeld");
					this.meanwhile.run();
					return true;
				});
	}

}
