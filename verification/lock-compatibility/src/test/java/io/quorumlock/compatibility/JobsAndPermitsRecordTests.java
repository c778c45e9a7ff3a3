package io.quorumlock.compatibility;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import com.example.library.LibraryApplication;
import com.example.library.Loans;
import com.example.library.Loans.Reminder;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.job.Jobs;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Runs the program for version 0.3, and compares what its endpoints, audit events and
 * meters show of jobs and permits with what is recorded.
 */
@SpringBootTest(classes = LibraryApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.config.name=none", "spring.application.name=library", "lock.audit.type=memory",
				"management.endpoints.web.exposure.include=*", "management.endpoint.lockjobs.access=unrestricted" })
@AutoConfigureTestLocks
class JobsAndPermitsRecordTests {

	private static final String FINES = "lockjobs/Loans.chargeFines";

	private final Set<String> lines = new TreeSet<>();

	@Autowired
	private Loans loans;

	private Endpoints endpoints;

	@BeforeEach
	void connect(@LocalServerPort int port) {
		this.endpoints = new Endpoints(port, "fines|printers|node-1|.*\\(.*", this.lines);
	}

	@Test
	void jobs(@Autowired Jobs jobs, @Autowired MeterRegistry registry) throws Exception {
		jobs.run("Loans.remind");
		List<Reminder> reminders = List.of(this.loans.nextReminder(), this.loans.nextReminder());
		assertThat(reminders).extracting(Reminder::reader).containsExactlyInAnyOrder("ann", "bob");
		awaitAndShow("GET lockjobs/{name} with items", "lockjobs/Loans.remind", "SUCCEEDED", "\"done\":2",
				reminders.get(0).run().dueAt().toString());

		command("run", "{'action':'run'}");
		awaitAndShow("GET lockjobs/{name} that failed", FINES, "FAILED", "The bank is closed", "endedAt");
		command("pause", "{'action':'pause','until':'2h'}");
		awaitAndShow("GET lockjobs/{name} that is paused", FINES, "until");
		command("resume", "{'action':'resume'}");
		command("invalid", "{'action':'stop'}");
		this.endpoints.show("GET lockjobs/{name} that is unknown", this.endpoints.get("lockjobs/Loans.unknown"));

		Await.until("the last command is audited", () -> this.endpoints.get("auditevents").body(),
				(seen) -> seen.contains("JOB_RESUMED"));
		this.endpoints.showAuditEvents("JOB_");
		registry.getMeters()
			.stream()
			.filter((meter) -> meter.getId().getName().startsWith("lock.job."))
			.forEach((meter) -> this.lines.add("meter " + meter.getId().getName() + " " + meter.getId().getTags()));
		Recording.compare("jobs.txt", this.lines);
	}

	private void command(String name, String body) {
		this.endpoints.show("POST lockjobs/{name} " + name, this.endpoints.post(FINES, body));
	}

	private void awaitAndShow(String operation, String path, String... texts) {
		Await.until(path + " shows " + List.of(texts),
				() -> List.of(texts).stream().allMatch(this.endpoints.get(path).body()::contains));
		this.endpoints.show(operation, this.endpoints.get(path));
	}

	@Test
	void permits(@Autowired LockManager locks) throws IOException, InterruptedException {
		try (Lease first = locks.acquire(LeaseRequest.of("printers").withPermits(2))) {
			CompletableFuture.runAsync(() -> this.loans.print(() -> {
				this.endpoints.show("GET locks", this.endpoints.get("locks"));
				this.endpoints.show("GET locks/{name}", this.endpoints.get("locks/printers"));
				assertThatThrownBy(() -> CompletableFuture.runAsync(() -> this.loans.print(() -> {
				}), (third) -> new Thread(third).start()).join()).hasCauseInstanceOf(LockNotAcquiredException.class);
			})).join();
			first.ensureHeld();
		}
		Recording.compare("permits.txt", this.lines);
	}

}
