package io.quorumlock.spring.autoconfigure;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;

/**
 * Spring keeps the contexts of integration tests for later ones. What uses real nodes
 * must not lead meanwhile, or the others never do.
 */
class CachedTestContextsTests {

	private static String nodes = "";

	@Test
	void contextOfTheTestThatRunsLeads() throws Exception {
		try (RedisQuorum quorum = RedisQuorum.shared(1)) {
			nodes = quorum.nodes();
			TestContextManager orders = new TestContextManager(OrderTest.class);
			TestContextManager mail = new TestContextManager(MailTest.class);
			leads(orders);
			leads(mail);
			leads(orders);
			orders.getTestContext().markApplicationContextDirty(DirtiesContext.HierarchyMode.EXHAUSTIVE);
			mail.getTestContext().markApplicationContextDirty(DirtiesContext.HierarchyMode.EXHAUSTIVE);
		}
	}

	private static void leads(TestContextManager test) throws Exception {
		test.beforeTestClass();
		ApplicationContext context = test.getTestContext().getApplicationContext();
		LeaderElection election = context.getBean(LeaderElection.class);
		Await.until(test.getTestContext().getTestClass().getSimpleName() + " leads",
				() -> election.leadership("default").isLeader());
		test.afterTestClass();
	}

	@ContextConfiguration(initializers = Unhurried.class)
	abstract static class RealNodesTest {

		@DynamicPropertySource
		static void nodes(DynamicPropertyRegistry registry) {
			registry.add("lock.nodes", () -> nodes);
			registry.add("lock.leader.cooldown", () -> "0s");
			registry.add("lock.leader.retry-interval", () -> "50ms");
		}

	}

	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = { "spring.application.name=cached-contexts", "test=orders" })
	static class OrderTest extends RealNodesTest {

	}

	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = { "spring.application.name=cached-contexts", "test=mail" })
	static class MailTest extends RealNodesTest {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class,
			RedisLockAutoConfiguration.class })
	static class Application {

		@Bean
		Jobs jobs() {
			return new Jobs();
		}

	}

	static class Jobs {

		@LeaderOnly
		public void run() {
		}

	}

}
