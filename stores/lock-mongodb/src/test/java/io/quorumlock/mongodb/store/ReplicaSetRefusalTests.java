package io.quorumlock.mongodb.store;

import java.time.Duration;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests what a client is told by a replica set that it cannot use. */
@Installed("mongod")
class ReplicaSetRefusalTests {

	@ParameterizedTest
	@ValueSource(strings = { "", "&directConnection=true" })
	void wrongNameIsRefusedWithTheRightOneAndWithoutWaiting(String options) {
		String uri = MongoReplicaSet.shared().uri().replace("=locks", "=wrong") + options;
		try (MongoRecords store = Stores.of(Stores.settings(uri), "shop", Duration.ofDays(1))) {
			NodeProblem problem = problemOf(store::open);
			assertThat(problem.kind()).isEqualTo(Kind.REFUSED);
			assertThat(problem.reason()).contains("'replicaSet'");
			assertThat(problem.reason()).contains(options.isEmpty() ? "belongs to 'locks'" : "replica set");
		}
	}

	@Test
	void singleServerIsNoReplicaSet() {
		try (MongoServer server = MongoServer.start();
				MongoRecords store = Stores.of(server.uri() + "/?replicaSet=rs0", "shop")) {
			assertThat(problemOf(store::open).reason()).contains("'rs0'", "is a single server");
		}
	}

	@Test
	@RealTime
	void primaryWithoutAMajoritySaysSo() {
		try (MongoReplicaSet set = MongoReplicaSet.start(2, "--setParameter=enableTestCommands=1");
				MongoRecords store = Stores.of(Stores.settings(set.uri()), "shop", Duration.ofSeconds(2))) {
			// The secondary only stops copying, so the primary stays, as beside an
			// arbiter
			MongoServer secondary = set.members().get(1 - set.members().indexOf(set.primary()));
			secondary.admin("{configureFailPoint: 'rsSyncApplyStop', mode: 'alwaysOn'}");
			secondary.admin("{configureFailPoint: 'stopReplProducer', mode: 'alwaysOn'}");
			Await.until("the server has given up", () -> reasonOf(store),
					(reason) -> reason.contains("a majority of the replica set") || reason.contains("unexpected"));
			assertThat(reasonOf(store)).isNotEmpty().doesNotContain("unexpected");
		}
	}

	private static String reasonOf(MongoRecords store) {
		try {
			store.open();
			return "";
		}
		catch (RecordStoreException ex) {
			return ex.problem().reason();
		}
	}

	private static NodeProblem problemOf(Runnable request) {
		return assertThatExceptionOfType(RecordStoreException.class).isThrownBy(request::run).actual().problem();
	}

}
