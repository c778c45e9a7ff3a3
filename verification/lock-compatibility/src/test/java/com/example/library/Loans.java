package com.example.library;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Loans {

	private final Jobs jobs;

	private final BlockingQueue<Reminder> reminders = new LinkedBlockingQueue<>();

	Loans(Jobs jobs) {
		this.jobs = jobs;
	}

	@Scheduled(cron = "0 0 3 1 1 *")
	public void remind() {
		this.jobs.forEach("reader", List.of("ann", "bob"), 2,
				(reader) -> this.reminders.add(new Reminder(reader, ScheduledRun.current())));
	}

	@Scheduled(cron = "0 0 4 1 1 *")
	@DistributedLock("fines")
	public void chargeFines() {
		throw new IllegalStateException("The bank is closed");
	}

	@DistributedLock(name = "printers", permits = 2, waitTime = "0s")
	public void print(Runnable receipt) {
		receipt.run();
	}

	public Reminder nextReminder() throws InterruptedException {
		return this.reminders.take();
	}

	public record Reminder(String reader, ScheduledRun run) {

	}

}
