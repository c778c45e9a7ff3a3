package com.example.bank;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.event.LockEvent;
import io.quorumlock.spring.fencing.FencingTokenFilter;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication
@EnableScheduling
public class BankApplication {

	private final Set<String> events = new ConcurrentSkipListSet<>();

	public static void main(String[] args) {
		SpringApplication.run(BankApplication.class, args);
	}

	@Bean
	FencingTokenFilter fencingTokenFilter() {
		return new FencingTokenFilter();
	}

	@EventListener({ LockEvent.class, LeadershipEvent.class, LockWouldHaveBlocked.class })
	void note(Object event) {
		this.events.add(event.getClass().getName());
	}

	public Set<String> events() {
		return this.events;
	}

}
