package com.example.bank;

import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.election.LeaderElection;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Reports {

	private final LeaderElection election;

	private final AtomicInteger begun = new AtomicInteger();

	Reports(LeaderElection election) {
		this.election = election;
	}

	@LeaderOnly(role = "reports", onFollower = OnFollower.THROW, onLeaseLost = OnLeaseLost.CONTINUE,
			fallbackMethod = "elsewhere")
	public String write() {
		return "written here";
	}

	String elsewhere() {
		return "written by " + this.election.leadership("reports").leader().orElseThrow().instanceId();
	}

	@LeaderOnly(role = "reports", runOnGrant = true)
	public void begin() {
		this.begun.incrementAndGet();
	}

	@LeaderOnly("archive")
	@Scheduled(cron = "0 0 4 1 1 *")
	public void archive() {
	}

	@LeaderOnly(value = "archive", onMissed = OnMissed.SKIP)
	@Scheduled(fixedDelay = 3_600_000)
	public void tidyUp() {
	}

	public int begun() {
		return this.begun.get();
	}

}
