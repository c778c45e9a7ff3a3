package io.quorumlock.verification.jpa;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.boot.RenamingExtension;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.verification.jpa.Shop.Service;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Every transaction of MongoDB reads from a snapshot. */
@Installed("mongod")
@Tag("gate")
class MongoSnapshotTests {

	@ParameterizedTest
	@ExtendWith(RenamingExtension.class)
	@CsvSource("org.springframework.data.mongodb., MongoResourceHolder")
	void nameOfSpringDatasInternalClassDoesNotMatter(String prefix, String name) {
		lockWithinATransactionIsReportedOnce();
	}

	@Test
	void lockWithinATransactionIsReportedOnce() {
		MongoTransactionManager manager = new MongoTransactionManager(
				new SimpleMongoClientDatabaseFactory(MongoReplicaSet.shared().members().get(0).client(), "snapshots"));
		TransactionTemplate transactions = new TransactionTemplate(manager);
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
			.withBean(FakeLockManager.class)
			.withBean(Service.class)
			.run((context) -> {
				Service service = context.getBean(Service.class);
				Runnable transaction = () -> transactions.executeWithoutResult((status) -> service.locked(() -> {
				}));
				try (Warnings warnings = new Warnings(SessionCacheRefresher.class)) {
					service.withoutTransaction(transaction);
					assertThat(warnings.messages()).isEmpty();
					transaction.run();
					transaction.run();
					assertThat(warnings.messages()).singleElement()
						.asString()
						.contains("Service.locked(", "MongoDB transaction");
				}
			});
	}

}
