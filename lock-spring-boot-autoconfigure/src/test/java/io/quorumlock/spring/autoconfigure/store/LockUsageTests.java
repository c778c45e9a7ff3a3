package io.quorumlock.spring.autoconfigure.store;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.lock.advice.LockMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link LockUsage}. */
class LockUsageTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			Plain,   ENFORCE, NONE,     false
			Missing, ENFORCE, NONE,     false
			Asking,  ENFORCE, POSSIBLE, false
			Locked,  OBSERVE, POSSIBLE, false
			Locked,  ENFORCE, CERTAIN,  false
			Led,     OBSERVE, CERTAIN,  true
			""")
	void usageFollowsFromTheClassOfABean(String type, LockMode mode, LockUsage usage, boolean hasRoles) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("bean", new RootBeanDefinition(getClass().getName() + "$" + type));
		assertThat(LockUsage.of(beans, mode)).isEqualTo(usage);
		assertThat(LockUsage.hasRoles(beans)).isEqualTo(hasRoles);
	}

	static class Plain {

	}

	record Asking(LockManager locks) {

	}

	static class Locked {

		@DistributedLock("report")
		public void report() {
		}

	}

	static class Led {

		@LeaderOnly("reports")
		public void report() {
		}

	}

}
