package io.quorumlock.etcd.client;

import java.net.URI;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/** Tests for {@link ClusterIds}. */
class ClusterIdsTests {

	private static final URI ONE = URI.create("http://one:1");

	private static final URI TWO = URI.create("http://two:1");

	private final ClusterIds ids = new ClusterIds();

	@Test
	void membersOfDifferentClustersAreRefusedUntilTheyAgree() {
		this.ids.record(ONE, "a");
		this.ids.record(TWO, "b");
		this.ids.record(ONE, "a");
		assertThatRuntimeException().isThrownBy(this.ids::requireAgreement).withMessageStartingWith("one:1 and two:1");
		this.ids.record(TWO, "a");
		assertThatNoException().isThrownBy(this.ids::requireAgreement);
	}

	@Test
	void restoredClusterIsAcceptedBeforeAllMembersAreBack() {
		this.ids.record(ONE, "a");
		this.ids.record(TWO, "a");
		this.ids.record(ONE, "b");
		assertThatNoException().isThrownBy(this.ids::requireAgreement);
		this.ids.record(TWO, "a");
		assertThatRuntimeException().isThrownBy(this.ids::requireAgreement);
	}

}
