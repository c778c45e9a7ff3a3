package io.quorumlock.etcd.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link RevisionCheck}. */
class RevisionCheckTests {

	private final RevisionCheck revisions = new RevisionCheck();

	@ParameterizedTest
	@CsvSource({ "10, false, false", "9, false, true", "11, true, false", "10, true, true" })
	void noticesARevisionThatIsTooLow(long revision, boolean changed, boolean fell) {
		this.revisions.record(10, false, false);
		this.revisions.record(revision, changed, false);
		assertThat(this.revisions.reportFall()).isEqualTo(fell);
	}

	@Test
	void reportsAFallUntilTheMarkerIsWrittenAfterTheReport() {
		this.revisions.record(10, false, false);
		this.revisions.record(5, true, true);
		this.revisions.record(6, true, true);
		assertThat(this.revisions.reportFall()).isTrue();
		this.revisions.record(20, true, false);
		assertThat(this.revisions.reportFall()).isTrue();
		this.revisions.record(21, true, true);
		assertThat(this.revisions.reportFall()).isFalse();
	}

}
