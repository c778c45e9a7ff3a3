package io.quorumlock.spring.reads.jpa;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link PersistenceContexts}. */
class PersistenceContextsTests {

	@ParameterizedTest
	@CsvSource({ "6.5.3.Final, false", "6.6.53.Final, true", "7.4.15.Final, true", "8.0.0.CR2, true",
			"8.1.0.Final, false", "[WORKING], true" })
	void onlyKnownVersionsOfHibernateAreRefreshed(String version, boolean expected) {
		assertThat(PersistenceContexts.isSupported(version)).isEqualTo(expected);
	}

}
