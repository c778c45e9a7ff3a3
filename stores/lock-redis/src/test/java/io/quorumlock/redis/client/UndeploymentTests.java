package io.quorumlock.redis.client;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What remains of the library after a container has undeployed its application. */
class UndeploymentTests {

	@Test
	@Tag("gate")
	void nettyLeavesNothingOnTheThreadsOfTheContainer() throws Exception {
		try (RedisQuorum quorum = RedisQuorum.shared(3); WebContainer container = new WebContainer(quorum.uris())) {
			container.deployAndUndeploy();
			assertThat(container.leavingValues).isEmpty();
		}
	}

	/**
	 * Netty's listener for the Flight Recorder is switched off, as the manual advises.
	 */
	@Test
	@RealTime
	void classLoaderIsCollected() {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				ChildJvm container = ChildJvm.of(WebContainer.class)
					.options(ChildJvm.QUICK)
					.options("-XX:SoftRefLRUPolicyMSPerMB=0", "-Dio.netty.jfr.enabled=false")
					.arguments(quorum.uris())
					.start("container")) {
			Await.sparinglyUntil("the class loader is collected", () -> container.ask("collect"),
					(seen) -> !seen.equals("kept"));
			assertThat(container.ask("collect")).isEqualTo("collected");
		}
	}

}
