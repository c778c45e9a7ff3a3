package io.quorumlock.benchmark.operation;

import io.quorumlock.testkit.PostgresServer;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A Spring Boot application that keeps its locks in its database. */
final class Shop {

	private Shop() {
	}

	/** Starts PostgreSQL, without checkpoints and without autovacuum. */
	static PostgresServer startQuietServer() {
		PostgresServer server = PostgresServer.start();
		server.execute("alter system set checkpoint_timeout = '1h'");
		server.execute("alter system set autovacuum = off");
		server.execute("select pg_reload_conf()");
		return server;
	}

	static ConfigurableApplicationContext start(String url, Class<?> bean, String... properties) {
		return new SpringApplicationBuilder(Application.class, bean).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.properties("spring.application.name=shop", "lock.nodes=datasource", "lock.wait-time=1m",
					"spring.data.jpa.repositories.enabled=false", "spring.datasource.url=" + url)
			.properties(properties)
			.run();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(
			excludeName = "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration")
	@EnableScheduling
	static class Application {

	}

}
