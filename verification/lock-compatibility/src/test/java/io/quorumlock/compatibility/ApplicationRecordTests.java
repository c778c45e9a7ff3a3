package io.quorumlock.compatibility;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import com.example.bank.Accounts.InterestPaid;
import com.example.bank.BankApplication;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.LockListener;
import io.quorumlock.event.WokeLate;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * Compares what a running application shows with what is recorded: the JSON of its
 * endpoints, and its events.
 */
@SpringBootTest(classes = BankApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = "spring.config.name=bank")
@AutoConfigureTestLocks
@Import(ApplicationRecordTests.Events.class)
class ApplicationRecordTests {

	/** Names of the application, which are keys in JSON. */
	private static final String OWN_NAMES = "accounts|archive|interest|ledger|rates|reports|node-1|.*\\(.*";

	private static final String JOB = "com.example.bank.Accounts.payInterest";

	/** A new one each time, as a former one might have what is gone now. */
	private static final Path AUDIT = Path.of("target", "audit-" + UUID.randomUUID() + ".log");

	private final Set<String> lines = new TreeSet<>();

	private Endpoints http;

	@DynamicPropertySource
	static void audit(DynamicPropertyRegistry registry) {
		registry.add("lock.audit.type", () -> "file");
		registry.add("lock.audit.file", () -> AUDIT);
	}

	@BeforeEach
	void connect(@LocalServerPort int port) {
		this.http = new Endpoints(port, OWN_NAMES, this.lines);
	}

	@Test
	void endpoints(@Autowired LockManager lockManager, @Autowired TestLocks locks, @Autowired Events events,
			@Autowired LeaderContainers containers, @Autowired MeterRegistry registry) throws Exception {
		locks.lead("reports");
		lockManager.execute(LeaseRequest.of("accounts", "ann"), (lease) -> {
			this.http.show("GET locks", this.http.get("locks"));
			this.http.show("GET locks/{name}", this.http.get("locks/accounts?key=ann&scope=APPLICATION"));
			this.http.show("POST locks/{name}",
					this.http.post("locks/accounts", "{'key':'ann','scope':'APPLICATION','token':1}"));
			return null;
		});
		this.http.show("POST lockjobs/{name}", this.http.post("lockjobs/" + JOB, "{}"));
		events.await(InterestPaid.class::isInstance);
		// Free once the run is saved
		lockManager.acquire(LeaseRequest.of("interest")).close();
		this.http.show("GET lockjobs", this.http.get("lockjobs"));
		this.http.show("GET lockjobs/{name}", this.http.get("lockjobs/" + JOB));
		this.http.show("GET lockjobs/{name}", this.http.get("lockjobs/com.example.bank.Reports.archive"));
		this.http.show("POST leadership/{role}", this.http.post("leadership/archive", "{'action':'pause'}"));
		this.http.show("GET leadership", this.http.get("leadership"));
		this.http.show("GET leadership/{role}", this.http.get("leadership/reports"));
		containers.add("reports", new StoppingContainer());
		Await.until("the container is reported",
				() -> registry.get("lock.leader.containers.stopped").tag("role", "reports").gauge().value() > 0);
		this.http.show("GET health/leadership", this.http.get("health/leadership"));
		this.http.show("POST leadership/{role}", this.http.post("leadership/archive", "{'action':'resume'}"));
		this.http.show("GET health/lock", this.http.get("health/lock"));
		locks.loseQuorum();
		this.http.show("GET health/lock", this.http.get("health/lock"));
		this.http.show("GET lockconsole", this.http.get("lockconsole"));
		Recording.compare("endpoints.txt", this.lines);
	}

	@Test
	void events(@Autowired BankApplication application, @Autowired List<LockListener> listeners,
			@Autowired TestLocks locks, @Autowired LeaderElection election, @Autowired Events events) throws Exception {
		trouble(locks, election.leadership("reports"));
		events.failOnce();
		for (int i = 0; i < 2; i++) {
			SampleEvents.all().forEach((event) -> listeners.forEach((listener) -> listener.onEvent(event)));
		}
		WokeLate last = new WokeLate(Duration.ofDays(1));
		listeners.forEach((listener) -> listener.onEvent(last));
		events.await(last::equals);
		Files.writeString(AUDIT, "changed\n", StandardOpenOption.APPEND);
		this.http.showAuditEvents("");
		application.events().forEach((event) -> this.lines.add("application " + event));
		Recording.compare("events.txt", this.lines);
	}

	@Test
	void meters(@Autowired LockManager lockManager, @Autowired MeterRegistry registry) throws Exception {
		for (LockMeters meter : LockMeters.values()) {
			this.lines.add(meter.getName() + " " + meter.getType().name().toLowerCase(Locale.ROOT));
			Arrays.stream(meter.getKeyNames()).forEach((tag) -> this.lines.add(meter.getName() + " " + tag.asString()));
		}
		lockManager.acquire(LeaseRequest.of("accounts")).close();
		registry.getMeters()
			.stream()
			.map(Meter::getId)
			.filter((meter) -> meter.getName().startsWith("lock."))
			.forEach((meter) -> meter.getTags()
				.stream()
				.filter((tag) -> !tag.getKey().matches("name|node|role|job"))
				.forEach((tag) -> this.lines.add(meter.getName() + " " + tag.getKey() + "=" + tag.getValue())));
		Recording.compare("meters.txt", this.lines);
	}

	/** Brings a role into each state of which there is an event. */
	private static void trouble(TestLocks locks, Leadership role) {
		locks.lead(role.role());
		locks.loseQuorum();
		advanceWhile(LeadershipState.LEADING, locks, role);
		locks.restoreQuorum();
		advanceWhile(LeadershipState.AT_RISK, locks, role);
		role.command(LeadershipCommand.StepDown.now()).toCompletableFuture().join();
		locks.advance(Duration.ofSeconds(5));
	}

	private static void advanceWhile(LeadershipState state, TestLocks locks, Leadership role) {
		while (role.status().state() == state) {
			locks.advance(Duration.ofSeconds(1));
		}
	}

	/** A container that stops by itself as soon as it has started. */
	static class StoppingContainer implements Lifecycle {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	/**
	 * The events of the application, and a listener that fails.
	 */
	static class Events {

		private final BlockingQueue<Object> queue = new LinkedBlockingQueue<>();

		private final AtomicBoolean failing = new AtomicBoolean();

		@EventListener({ LockEvent.class, InterestPaid.class })
		void add(Object event) {
			this.queue.add(event);
		}

		@EventListener
		void audit(AuditApplicationEvent event) {
			if (this.failing.getAndSet(false)) {
				throw new IllegalStateException("Audit events cannot be written");
			}
		}

		void failOnce() {
			this.failing.set(true);
		}

		void await(Predicate<Object> expected) throws InterruptedException {
			Object next;
			do {
				next = this.queue.take();
			}
			while (!expected.test(next));
		}

	}

}
