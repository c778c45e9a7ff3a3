package io.quorumlock.verification.listeners.stream;

import io.quorumlock.listener.LeaderContainers;

import org.springframework.cloud.stream.binder.Binding;
import org.springframework.cloud.stream.binder.BindingCreatedEvent;
import org.springframework.context.event.EventListener;

/** Adds a binding in the way that the reference shows. */
record OrderBinding(LeaderContainers leader) {

	// tag::follow[]
	@EventListener
	public void followLeader(BindingCreatedEvent event) {
		Binding<?> binding = (Binding<?>) event.getSource();
		if ("orders-in-0".equals(binding.getBindingName())) {
			this.leader.add("orders", binding);
		}
	}
	// end::follow[]

}
