package io.quorumlock.verification.transactions;

import io.quorumlock.LeaseLostException;
import io.quorumlock.spring.boot.RenamingExtension;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What happens if a later version of MongoDB's driver lacks something that the fence
 * uses.
 */
@ExtendWith(RenamingExtension.class)
class ChangedMongoDriverTests {

	@Tag("gate")
	@Installed("mongod")
	@ParameterizedTest
	@CsvSource("io.quorumlock.mongodb., withTimeout")
	void mongoTransactionsAreFencedWithoutTheDriversTimeout(String prefix, String name) {
		try (Warnings warnings = new Warnings("io.quorumlock.mongodb");
				MongoFencedApplication application = new MongoFencedApplication(MongoReplicaSet.shared().uri(),
						"withoutTimeout")) {
			application.underLock(1, application::book);
			application.underLock(3, application::book);
			assertThatExceptionOfType(LeaseLostException.class)
				.isThrownBy(() -> application.underLock(2, application::book));
			assertThat(application.bookings()).isEqualTo(2);
			assertThat(warnings.messages()).singleElement().asString().contains("lock.fence-wait-time", "withTimeou");
		}
	}

}
