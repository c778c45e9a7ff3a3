package io.quorumlock.mongodb.store;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.MongoShardedCluster;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests servers that lack a field which MongoDB itself always sends. */
@Installed({ "mongod", "mongos" })
class ImitationTests {

	@ParameterizedTest
	@ValueSource(strings = { "topologyVersion", "localTime" })
	void routerIsRefusedWithWhatItLacks(String field) throws Exception {
		try (FieldHidingProxy gateway = new FieldHidingProxy(MongoShardedCluster.shared().routers().get(0).port(),
				field); MongoRecords store = Stores.of(gateway.uri(), "imitated")) {
			NodeProblem problem = assertThatExceptionOfType(RecordStoreException.class).isThrownBy(store::open)
				.actual()
				.problem();
			// The kind UNSUPPORTED would keep an application from starting
			assertThat(problem.kind()).isEqualTo(Kind.REFUSED);
			assertThat(problem.reason()).contains("lacks '" + field + "'");
		}
	}

	@Test
	void singleServerStillGrantsLocksAfterOneWarning() throws Exception {
		try (MongoServer server = MongoServer.start();
				FieldHidingProxy imitation = new FieldHidingProxy(server.port(), "topologyVersion");
				RecordedLog log = new RecordedLog("io.quorumlock")) {
			try (MongoRecords real = Stores.opened(server.uri(), "real");
					MongoRecords imitated = Stores.opened(imitation.uri(), "imitated")) {
				real.open();
				imitated.open();
			}
			assertThat(log.warnings()).singleElement().asString().contains("lacks 'topologyVersion'");
			try (QuorumLockManager holder = connect(imitation, "holder");
					QuorumLockManager rival = connect(imitation, "rival")) {
				LeaseRequest job = LeaseRequest.of("job");
				Lease lease = holder.acquire(job.withWaitTime(TestTimeouts.LIMIT));
				assertThat(rival.tryAcquire(job)).isEmpty();
				lease.close();
				rival.acquire(job.withWaitTime(TestTimeouts.LIMIT)).close();
			}
		}
	}

	private static QuorumLockManager connect(FieldHidingProxy server, String instance) {
		return RecordLockManagerFactory.connect("mongodb", Stores.of(server.uri(), "imitated"),
				PatientSettings.of("shop", instance, 1), RecordNodeSettings.defaults());
	}

}
