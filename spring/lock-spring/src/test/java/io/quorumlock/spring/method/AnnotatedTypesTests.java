package io.quorumlock.spring.method;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AnnotatedTypes}.
 */
class AnnotatedTypesTests {

	@ParameterizedTest
	@ValueSource(classes = { Private.class, Subclass.class, Repeated.class, Composed.class, OnType.class,
			Implementation.class, Locked.class, Led.class })
	void annotationIsFoundWhereverSpringWouldFindIt(Class<?> type) {
		assertThat(AnnotatedTypes.mayBeAnnotated(type)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(classes = { Unrelated.class, String.class, int.class })
	void otherClassesAreRuledOut(Class<?> type) {
		assertThat(AnnotatedTypes.mayBeAnnotated(type)).isFalse();
	}

	@Test
	void jdkProxyIsSearchedThroughItsInterfaces() {
		Object bean = new ProxyFactory(new Implementation()).getProxy();
		assertThat(AnnotatedMethods.typesToSearch(bean.getClass())).contains(SpecialTask.class);
	}

	static class Private {

		@Scheduled(fixedRate = 1)
		@SuppressWarnings("unused")
		private void run() {
		}

	}

	static class Subclass extends Private {

	}

	static class Repeated {

		@Scheduled(fixedRate = 1)
		@Scheduled(fixedRate = 2)
		void run() {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@Scheduled(fixedRate = 1)
	@Scheduled(fixedRate = 2)
	@interface Often {

	}

	static class Composed {

		@Often
		void run() {
		}

	}

	@Often
	static class OnType {

	}

	interface Task {

		@Scheduled(fixedRate = 1)
		void run();

	}

	interface SpecialTask extends Task {

	}

	static class Implementation implements SpecialTask {

		@Override
		public void run() {
		}

	}

	static class Locked {

		@DistributedLock("orders")
		void run() {
		}

	}

	@LeaderOnly
	static class Led {

	}

	static class Unrelated implements Runnable {

		@Override
		@Deprecated
		public void run() {
		}

	}

}
