package io.quorumlock.spring.autoconfigure;

import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.LockManager;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.autoconfigure.FormerNames.HomeMade;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.template.LockTemplate;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockingDetails;

/** Tests that a test can override the library's beans by their former names. */
@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "lock.nodes=datasource")
@DirtiesContext
class BeanOverrideTests {

	@MockitoBean(name = "quorumLockManager", enforceOverride = true)
	private LockManager locks;

	@MockitoSpyBean(name = "lockJobs")
	private Jobs jobs;

	@TestBean(name = "quorumLockTemplate")
	private LockTemplate template;

	@MockitoBean
	private MeterFilter lockObservationMeterFilter;

	@MockitoBean(name = "lockCallbacks")
	private HomeMade own;

	@Autowired
	private ApplicationContext context;

	static LockTemplate template() {
		return LockTemplate.withoutLocks();
	}

	@Test
	void overrideByAFormerNameTakesThePlaceOfOurBean() {
		assertThat(this.context.getBean(LockManager.class)).isSameAs(this.locks);
		assertThat(this.context.getBean(LockTemplate.class)).isSameAs(this.template);
		assertThat(this.context.getBean(Jobs.class)).isSameAs(this.jobs);
		assertThat(mockingDetails(this.jobs).isSpy()).isTrue();
	}

	@Test
	void fieldWithAFormerNameChoosesAmongSeveralBeans() {
		assertThat(this.context.getBean("lockObservationMeterFilter")).isSameAs(this.lockObservationMeterFilter);
	}

	@Test
	void mockOfAnotherTypeMayHaveAFormerName() {
		assertThat(this.context.getBean("lockCallbacks")).isSameAs(this.own);
		assertThat(this.context.getBean("io.quorumlock.lockCallbacks")).isNotSameAs(this.own);
	}

	@Configuration(proxyBeanMethods = false)
	@Import(SimpleMeterRegistry.class)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, StoreChoiceAutoConfiguration.class,
			JdbcLockAutoConfiguration.class, LockAutoConfiguration.class, LockMetricsAutoConfiguration.class })
	static class Application {

		@Bean
		MeterFilter otherFilter() {
			return MeterFilter.accept();
		}

	}

}
