package com.example.listeners;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.listener.LeaderContainers;

import org.springframework.boot.ApplicationRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.annotation.EndpointId;
import org.springframework.integration.annotation.ServiceActivator;

class InvoiceSender {

	private final List<String> sent = new ArrayList<>();

	// tag::integration-endpoint[]
	@LeaderOnly(role = "invoices", onFollower = OnFollower.THROW)
	@EndpointId("invoicePoller")
	@ServiceActivator(inputChannel = "invoices", autoStartup = "false")
	public void send(String invoice) {
		mail(invoice);
	}

	@Bean
	ApplicationRunner pollOnLeader(LeaderContainers leader, ApplicationContext context) {
		return (arguments) -> leader.add("invoices", context.getBean("invoicePoller", Lifecycle.class));
	}
	// end::integration-endpoint[]

	private void mail(String invoice) {
		this.sent.add(invoice);
	}

}
