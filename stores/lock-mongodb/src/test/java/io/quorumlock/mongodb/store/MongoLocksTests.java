package io.quorumlock.mongodb.store;

import io.quorumlock.mongodb.MongoLocks;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests the URIs that {@link MongoLocks} refuses before it connects. */
class MongoLocksTests {

	@Test
	void malformedUriIsRefusedWithoutRepeatingIt() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> MongoLocks.connect("shop", "mongodb://shop:p1anted/word@db.invalid/shop"))
			.withMessageContaining("is malformed")
			.withMessageNotContaining("p1anted")
			.withNoCause();
	}

	@Test
	void uriWithoutADatabaseIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> MongoLocks.connect("shop", "mongodb://db.invalid"))
			.withMessageContaining("must name a database");
	}

}
