package io.quorumlock.spring.autoconfigure;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorumlock.spring.leader.SkipListener;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;

/** Counts the calls that followers skip. Needs Micrometer. */
final class SkipCounter implements SkipListener {

	private final ObjectProvider<MeterRegistry> registry;

	SkipCounter(BeanFactory beans) {
		this.registry = beans.getBeanProvider(MeterRegistry.class);
	}

	@Override
	public void skipped(String role) {
		this.registry.ifUnique((meters) -> meters.counter("lock.leader.skipped", "role", role).increment());
	}

}
