package org.springframework.samples.clinic;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLockManager;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application is locked even if its package begins as those of Spring do,
 * like that of Spring's own samples.
 */
class SpringPackageTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
		.withBean(FakeLockManager.class);

	@Test
	void proxyOfAnInterfaceIsLocked() {
		// As Spring Data implements a repository
		ProxyFactory factory = new ProxyFactory(Visits.class,
				(MethodInterceptor) (call) -> Lease.current().lock().name());
		factory.setOpaque(true);
		Visits proxy = (Visits) factory.getProxy();
		assertThat(proxy.getClass().getName()).startsWith("org.springframework.");
		this.runner.withBean(Visits.class, () -> proxy)
			.run((context) -> assertThat(context.getBean(Visits.class).book()).isEqualTo("visits"));
	}

	@Test
	void classThatIsNoComponentIsLocked() {
		this.runner.withBean(Clinic.class)
			.run((context) -> assertThat(context.getBean(Clinic.class).open()).isEqualTo("clinic"));
	}

	interface Visits {

		@DistributedLock("visits")
		String book();

	}

	static class Clinic {

		@DistributedLock("clinic")
		public String open() {
			return Lease.current().lock().name();
		}

	}

}
