package io.quorumlock.verification.pools.war;

import java.io.IOException;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The application in the WAR. Each request runs a transaction under a lock. */
@EnableAutoConfiguration
@EnableScheduling
public class Shop extends SpringBootServletInitializer {

	@Override
	protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
		return builder.sources(Shop.class);
	}

	@Bean
	Orders orders(JdbcTemplate jdbc) {
		return new Orders(jdbc);
	}

	@Bean
	@SuppressWarnings("serial")
	ServletRegistrationBean<HttpServlet> servlet(Orders orders) {
		return new ServletRegistrationBean<>(new HttpServlet() {
			@Override
			protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
				response.getWriter().print(orders.place());
			}
		}, "/*");
	}

	static class Orders {

		private final JdbcTemplate jdbc;

		Orders(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional
		@DistributedLock(name = "orders", key = "'größe'")
		String place() {
			this.jdbc.update("insert into orders default values");
			return "placed";
		}

		@Scheduled(fixedDelayString = "PT1H")
		@DistributedLock(name = "report")
		void report() {
		}

		@Scheduled(fixedDelayString = "PT1H")
		@LeaderOnly
		void tidy() {
		}

	}

}
