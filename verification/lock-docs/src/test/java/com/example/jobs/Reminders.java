package com.example.jobs;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnMissed;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Reminders {

	// tag::skip-missed[]
	@Scheduled(cron = "0 45 11 * * MON-FRI")
	@DistributedLock(name = "lunch-reminder", onMissed = OnMissed.SKIP)
	public void remindOfLunch() {
		sendReminder();
	}
	// end::skip-missed[]

	private void sendReminder() {
	}

}
