package com.example.tracing;

import io.micrometer.observation.ObservationPredicate;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class TracingConfiguration {

	// tag::no-housekeeping[]
	@Bean
	ObservationPredicate noLockHousekeeping() {
		String threads = "lock-(borrow|connect|fence|stores).*";
		return (name, context) -> !Thread.currentThread().getName().matches(threads);
	}
	// end::no-housekeeping[]

}
