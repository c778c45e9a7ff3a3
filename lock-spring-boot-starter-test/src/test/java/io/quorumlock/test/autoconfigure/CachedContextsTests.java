package io.quorumlock.test.autoconfigure;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring pauses a context while tests run on another, and roles are given up then.
 */
class CachedContextsTests {

	@Test
	void applicationLeadsAgainWhenItsContextIsUsedAgain() throws Exception {
		TestContextManager orders = new TestContextManager(OrderTest.class);
		TestContextManager mail = new TestContextManager(MailTest.class);
		assertThat(leads(orders)).isTrue();
		assertThat(leads(mail)).isTrue();
		assertThat(leads(orders)).isTrue();
		orders.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		mail.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
	}

	@Test
	void newContextLeadsAllOfItsRoles() throws Exception {
		TestContextManager test = new TestContextManager(SeveralRolesTest.class);
		assertThat(leads(test)).isTrue();
		test.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
	}

	private static boolean leads(TestContextManager test) throws Exception {
		test.beforeTestClass();
		Object instance = new Object();
		test.prepareTestInstance(instance);
		test.beforeTestMethod(instance, Object.class.getMethod("toString"));
		LeaderElection election = test.getTestContext().getApplicationContext().getBean(LeaderElection.class);
		boolean leads = election.roles().stream().allMatch((role) -> election.leadership(role).isLeader());
		assertThat(election.roles()).contains("reports");
		test.afterTestMethod(instance, Object.class.getMethod("toString"), null);
		test.afterTestClass();
		return leads;
	}

	@SpringBootTest(classes = AutoConfigureTestLocksTests.Application.class, properties = "test=orders")
	@AutoConfigureTestLocks
	static class OrderTest {

	}

	@SpringBootTest(classes = AutoConfigureTestLocksTests.Application.class, properties = "test=mail")
	@AutoConfigureTestLocks
	static class MailTest {

	}

	@SpringBootTest(classes = { AutoConfigureTestLocksTests.Application.class, Inbox.class })
	@AutoConfigureTestLocks
	static class SeveralRolesTest {

	}

	static class Inbox {

		@LeaderOnly("inbox")
		public void read() {
		}

	}

}
