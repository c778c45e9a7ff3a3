package io.quorumlock.spring.schedule.timing;

import java.lang.reflect.Method;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.method.InvalidAnnotation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JobDefinitionReader}.
 */
class ScheduledJobReaderTests {

	private final List<InvalidAnnotation> mistakes = new ArrayList<>();

	@ParameterizedTest
	@CsvSource({ "PST, -8", "GMT+2, +2", "Asia/Tokyo, +9" })
	void zoneIsReadAsSpringDoes(String zone, String offset) throws Exception {
		JobDefinition job = read(zone);
		assertThat(this.mistakes).isEmpty();
		assertThat(job.schedules()).singleElement()
			.isInstanceOfSatisfying(Schedule.Cron.class,
					(cron) -> assertThat(
							cron.zone().getRules().getStandardOffset(Instant.parse("2026-01-01T00:00:00Z")))
						.isEqualTo(ZoneId.of(offset)));
	}

	@Test
	void wrongZoneIsAMistake() throws Exception {
		assertThat(read("Nowhere")).isNull();
		assertThat(this.mistakes).hasSize(1);
	}

	private JobDefinition read(String zone) throws NoSuchMethodException {
		Method method = Jobs.class.getDeclaredMethod("run");
		return new JobDefinitionReader((value) -> value.replace("${zone}", zone)).read(Jobs.class, method, OnMissed.RUN,
				this.mistakes::add);
	}

	static class Jobs {

		@Scheduled(cron = "0 0 0 * * *", zone = "${zone}")
		void run() {
		}

	}

}
