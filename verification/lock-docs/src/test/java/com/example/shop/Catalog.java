package com.example.shop;

import java.time.Duration;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
class Catalog {

	private static final int PAGES = 20;

	// tag::checkpoint[]
	@Scheduled(cron = "0 0 * * * *")
	@DistributedLock("catalog")
	public void refresh() {
		importPages();
	}

	private void importPages() {
		Checkpoint done = Lease.current().checkpoint("page");
		int last = done.read().map((saved) -> Integer.parseInt(saved.text())).orElse(0);
		for (int page = last + 1; page <= PAGES; page++) {
			importPage(page);
			done.save(String.valueOf(page), Duration.ofDays(1));
		}
		done.save("0", Duration.ofDays(1));
	}
	// end::checkpoint[]

	private void importPage(int page) {
	}

}
