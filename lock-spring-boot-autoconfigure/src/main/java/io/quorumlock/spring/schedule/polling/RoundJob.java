package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.spring.schedule.timing.RunKind;

/**
 * A job whose method runs on every instance and passes items to {@code forEach}. Its
 * rounds are saved with its control locks.
 */
final class RoundJob implements JobType {

	@Override
	public RunKind runKind() {
		return RunKind.ROUND;
	}

	@Override
	public boolean isAnnotated() {
		return false;
	}

	@Override
	public boolean isLockKnown() {
		return true;
	}

	@Override
	public Duration idleInterval() {
		return PollSchedule.ATTENTIVE;
	}

	@Override
	public CompletableFuture<?> observe(JobStateReader stateReader, long version) {
		return CompletableFuture.allOf(stateReader.readRounds(version), stateReader.readProgress());
	}

	@Override
	public CompletableFuture<Boolean> copyRuns(JobCopier copier) {
		return copier.copyUnderControlLocks();
	}

}
