package io.quorumlock.verification.transactions;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.mongodb.store.MongoFence;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Code takes a lock itself, and commits a MongoDB transaction under it. */
@Installed("mongod")
@Tag("gate")
class MongoLockInCodeTests {

	@Test
	void leaseIsReportedUnlessTheTemplateFencesItsTransaction() throws InterruptedException {
		LeaseRequest request = LeaseRequest.of("account");
		try (MongoFencedApplication application = new MongoFencedApplication(MongoReplicaSet.shared().uri(), "inCode")
			.prepared(); Warnings warnings = new Warnings("io.quorumlock.unprotected")) {
			Runnable book = () -> application.inTransaction(application::book);
			try (Lease lease = application.bean(LockManager.class).acquire(request)) {
				application.bean(LockTemplate.class).runUnder(lease, book);
			}
			assertThat(application.collection(MongoFence.COLLECTION).countDocuments()).isPositive();
			assertThat(warnings.messages()).isEmpty();
			Lease unprotected = application.bean(LockManager.class).acquire(request);
			book.run();
			unprotected.close();
			assertThat(warnings.messages()).singleElement().asString().contains("Without fencing");
		}
	}

}
