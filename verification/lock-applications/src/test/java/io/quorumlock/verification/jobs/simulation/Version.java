package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SplittableRandom;

import org.springframework.scheduling.support.CronExpression;

/** What a deployment can change about the jobs of a random history. */
record Version(String cron, Duration period, boolean renamed) {

	static final String DISABLED = "-";

	static final Version FIRST = new Version("0/20 * * * * *", Duration.ofSeconds(15), false);

	private static final List<String> CRONS = List.of(FIRST.cron, "10/30 * * * * *", "7/25 * * * * *", DISABLED);

	Version withOtherSchedule(SplittableRandom random) {
		List<String> others = CRONS.stream().filter((other) -> !other.equals(this.cron)).toList();
		return new Version(others.get(random.nextInt(others.size())),
				Duration.ofSeconds(random.nextBoolean() ? 15 : 25), this.renamed);
	}

	Version withOtherClasses() {
		return new Version(this.cron, this.period, !this.renamed);
	}

	Version enabled() {
		return isDisabled() ? new Version(FIRST.cron, this.period, this.renamed) : this;
	}

	boolean sharesClassOrSchedule(Version other, JobKind job) {
		return this.renamed == other.renamed || ((job.timing() == JobKind.Timing.CRON) ? this.cron.equals(other.cron)
				: this.period.equals(other.period));
	}

	String[] properties() {
		return new String[] { "cron=" + this.cron, "period=" + this.period };
	}

	boolean isDisabled() {
		return this.cron.equals(DISABLED);
	}

	boolean has(JobKind job) {
		return job.timing() != JobKind.Timing.CRON || !isDisabled();
	}

	/** Returns the first time of the cron expression after an instant. */
	Instant next(Instant after) {
		return isDisabled() ? Instant.MAX
				: CronExpression.parse(this.cron).next(after.atZone(ZoneOffset.UTC)).toInstant();
	}

	boolean isDueAt(Instant time) {
		return next(time.minusMillis(1)).equals(time);
	}

}
