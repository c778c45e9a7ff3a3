package io.quorumlock.spring.versions;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The locked jobs of {@link CounterApplication} and {@link Catalog} after a refactoring,
 * which has changed the names of their class and methods but not those of their locks.
 */
@EnableScheduling
class RefactoredApplication {

	private final List<String> work = new CopyOnWriteArrayList<>();

	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.HOURS)
	@DistributedLock(CounterApplication.Job.LOCK)
	public void everyHour() {
		this.work.add("hourly");
	}

	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
	@DistributedLock("invoices")
	public void bill() {
		this.work.add("invoices");
	}

	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
	@DistributedLock("export")
	public void writeFiles() {
		this.work.add("export");
	}

	public List<String> work() {
		return this.work;
	}

}
