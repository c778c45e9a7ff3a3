package com.example.bank;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LockScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.annotation.OnUnavailable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Accounts {

	private final Map<String, Long> balances = new ConcurrentHashMap<>();

	private final LockManager lockManager;

	private final ApplicationEventPublisher publisher;

	Accounts(LockManager lockManager, ApplicationEventPublisher publisher) {
		this.lockManager = lockManager;
		this.publisher = publisher;
	}

	@DistributedLock(name = "accounts", key = "{#from, #to}", scope = LockScope.GLOBAL, leaseTime = "10s",
			waitTime = "2s", maxHold = "1m", onLeaseLost = OnLeaseLost.INTERRUPT, fallbackMethod = "later")
	public String transfer(String from, String to, long amount) {
		Lease.current().ensureHeld();
		this.balances.merge(from, -amount, Long::sum);
		this.balances.merge(to, amount, Long::sum);
		return "done under " + Lease.current().fencingToken().value();
	}

	String later(String from, String to, long amount, LockNotAcquiredException ex) {
		return "later, as " + ex.getHolder().orElse("somebody") + " is busy with " + from + " or " + to;
	}

	@DistributedLock(value = "rates", minHold = "1s", onContention = OnContention.SKIP,
			onUnavailable = OnUnavailable.SKIP)
	public Optional<Integer> importRates() {
		return Optional.of(1);
	}

	@Scheduled(cron = "0 0 3 1 1 *")
	@DistributedLock(name = "interest", onMissed = OnMissed.SKIP)
	public void payInterest() {
		Checkpoint paid = Lease.current().checkpoint("paid");
		int year = paid.read().map((saved) -> Integer.parseInt(saved.text())).orElse(2025) + 1;
		paid.save(String.valueOf(year), Duration.ofDays(1));
		this.publisher.publishEvent(new InterestPaid(year));
	}

	public long balance(String account) throws InterruptedException {
		return this.lockManager.execute(LeaseRequest.of("accounts", account).withWaitTime(Duration.ofSeconds(2)),
				(lease) -> this.balances.getOrDefault(account, 0L));
	}

	@DistributedLock(name = "accounts", permits = 3)
	public long export(String account) {
		return this.balances.getOrDefault(account, 0L);
	}

	@DistributedLock(name = "ledger", access = LockAccess.SHARED)
	public int count() {
		return this.balances.size();
	}

	public record InterestPaid(int year) {

	}

}
