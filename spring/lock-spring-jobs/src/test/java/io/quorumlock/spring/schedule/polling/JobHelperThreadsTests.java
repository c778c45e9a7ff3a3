package io.quorumlock.spring.schedule.polling;

import java.util.concurrent.CompletableFuture;

import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How the library recognizes the threads that it has started for jobs. */
class JobHelperThreadsTests {

	private final TimeSource time = new SystemTimeSource(false);

	private final CompletableFuture<Boolean> isRecognized = new CompletableFuture<>();

	@Test
	void threadOfAJobIsRecognizedAfterAnItemHasRenamedIt() {
		JobHelperThreads.start(this.time, () -> {
			Thread.currentThread().setName("tenant-7");
			this.isRecognized.complete(JobHelperThreads.isCurrent());
		});
		assertThat(this.isRecognized.join()).isTrue();
	}

	@Test
	void otherThreadWithASimilarNameIsNotRecognized() {
		this.time.start("lock-job-", () -> this.isRecognized.complete(JobHelperThreads.isCurrent()));
		assertThat(this.isRecognized.join()).isFalse();
	}

}
