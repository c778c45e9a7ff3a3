package io.quorumlock.verification.pools;

import java.sql.Connection;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.spring.datasource.Pool;
import io.quorumlock.spring.datasource.Wrapper;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests an application that replaces its pool by another one for the same database. */
class PoolSuccessorTests {

	private final DelegatingDataSource target = new DelegatingDataSource();

	@ParameterizedTest
	@EnumSource(names = { "TOMCAT", "DBCP2" })
	void locksWorkWhileTheSuccessorIsExhaustedAndAfterItIsClosed(Pool kind) throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				Pool.Running first = switchTo(kind, database.url())) {
			Applications.on(Wrapper.ROUTING.around(this.target)).run((context) -> {
				LockManager locks = context.getBean(LockManager.class);
				try (var held = locks.acquire(LeaseRequest.of("held"));
						Pool.Running second = switchTo(kind, database.url());
						Connection only = second.dataSource().getConnection()) {
					first.close();
					locks.acquire(LeaseRequest.of("next")).close();
					assertThat(held.isHeld()).isTrue();
				}
			});
			assertThat(database.query("select name from lock_name where holder is not null")).isEmpty();
		}
	}

	private Pool.Running switchTo(Pool kind, String url) throws Exception {
		Pool.Running pool = kind.start(new Pool.Settings(url, "postgres", null, "disable", 1, false));
		this.target.setTargetDataSource(pool.dataSource());
		return pool;
	}

}
