package com.example.listeners;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.example.listeners.OrderListener.OrderPlaced;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;

import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class InventoryListener {

	private final List<OrderPlaced> reservations = new ArrayList<>();

	private final IncompleteEventPublications incomplete;

	InventoryListener(IncompleteEventPublications incomplete) {
		this.incomplete = incomplete;
	}

	@LeaderOnly(role = "inventory", onFollower = OnFollower.THROW)
	@ApplicationModuleListener
	public void on(OrderPlaced event) {
		reserve(event);
	}

	@LeaderOnly("inventory")
	@Scheduled(fixedDelay = 10_000)
	public void takeOverEvents() {
		this.incomplete.resubmitIncompletePublicationsOlderThan(Duration.ofMinutes(1));
	}

	private void reserve(OrderPlaced event) {
		this.reservations.add(event);
	}

}
