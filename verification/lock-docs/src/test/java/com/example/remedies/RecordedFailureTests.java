package com.example.remedies;

import io.quorumlock.LeaseLostException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests where an application can record that a method has lost its lock. */
class RecordedFailureTests {

	@Test
	void onlyTheCallerOfTheLockedMethodCanRecordTheFailure() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			database.execute("create table failure (recorded_by text)");
			Instances.on(database.url()).withUserConfiguration(Imports.class, Failures.class).run((context) -> {
				Failures failures = context.getBean(Failures.class);
				assertThatExceptionOfType(LeaseLostException.class)
					.isThrownBy(() -> context.getBean(Imports.class).run(() -> {
						Instances.loseCurrentLock(context);
						failures.add("method");
					}));
				failures.add("caller");
			});
			assertThat(database.query("select recorded_by from failure")).containsExactly("caller");
		}
	}

	static class Imports {

		@DistributedLock("import")
		public void run(Runnable work) {
			work.run();
		}

	}

	static class Failures {

		private final JdbcTemplate jdbc;

		Failures(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void add(String recordedBy) {
			this.jdbc.update("insert into failure values (?)", recordedBy);
		}

	}

}
