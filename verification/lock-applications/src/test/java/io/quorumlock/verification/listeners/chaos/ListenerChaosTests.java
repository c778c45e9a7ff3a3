package io.quorumlock.verification.listeners.chaos;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.KafkaBroker;
import io.quorumlock.testkit.RabbitBroker;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three instances consume 1,000 numbered messages each from Kafka, RabbitMQ and ActiveMQ
 * through a step-down, a rolling restart, a paused leader and a killed one. Each fault
 * finds the leader's listeners within a message, with more messages waiting. The logs of
 * the instances are in {@code target/listeners}.
 * <p>
 * A slow machine can cost a leader its lease at any time. Such a term counts as a crash:
 * its messages may be repeated, but must not be lost either.
 */
@RealTime
@Installed({ KafkaBroker.PROGRAM, RabbitBroker.PROGRAM })
@OpenEnded
class ListenerChaosTests {

	private static final Path LOGS = Path.of("target", "listeners");

	private static final int INSTANCES = 3;

	private static final int BACKLOG = 100;

	/** How many messages are sent before each of the six faults, and again after it. */
	private static final int BATCH = 75;

	/** Which message of a batch the listeners are handling when the fault occurs. */
	private static final int HELD = 20;

	private final Journal journal = new Journal();

	private final RedisServer redis = RedisServer.shared();

	private final Map<String, ChildJvm> instances = new HashMap<>();

	private final BitSet sentBeforeFault = new BitSet();

	private int started;

	private Producer producer;

	@BeforeEach
	void startBrokers() throws Exception {
		Files.createDirectories(LOGS);
		this.producer = new Producer();
	}

	@AfterEach
	void close() {
		this.instances.values().forEach(ChildJvm::kill);
		this.redis.close();
		if (this.producer != null) {
			this.producer.close();
		}
	}

	@Test
	void noMessageIsLostAndOnlyCrashesRepeatAny() throws Exception {
		startWithBacklog();
		stepDown();
		restartAll();
		int lastPlanned = this.producer.sent();
		Moment paused = pauseLeader();
		Moment killed = killLeader();
		this.instances.values().forEach(ChildJvm::stop);
		this.instances.keySet().forEach(this::awaitEnd);

		Set<Long> lostByChance = this.journal.lostTerms();
		for (Moment fault : List.of(paused, killed)) {
			if (fault.allWereHeld()) {
				lostByChance.remove(fault.term());
			}
			else {
				lostByChance.add(fault.term());
			}
		}
		print(lostByChance);
		assertThat(this.producer.sent()).isEqualTo(1000);
		SoftAssertions softly = new SoftAssertions();
		softly.assertThat(this.journal.givenUp())
			.as("messages that were given up")
			.isNotEmpty()
			.allMatch((call) -> OrdersApplication.isBad(call.broker(), call.number()), "always fails");
		// RabbitMQ itself returns a message that is published just as its consumer is
		// cancelled
		softly.assertThat(this.journal.redelivered())
			.filteredOn((call) -> this.sentBeforeFault.get(call.number()))
			.filteredOn((call) -> call.number() <= lastPlanned
					&& lostByChance.stream().noneMatch((term) -> term < call.term()))
			.as("fetched messages that have used up a delivery without a crash")
			.isEmpty();
		softly.assertThat(this.journal.interrupted())
			.filteredOn((call) -> call.number() <= lastPlanned && !lostByChance.contains(call.term()))
			.as("calls that were interrupted without a crash")
			.isEmpty();
		softly.assertThat(this.journal.overtaken())
			.filteredOn((handling) -> handling.number() <= lastPlanned && !lostByChance.contains(handling.term()))
			.as("messages that were still being handled when the next term began without a crash")
			.isEmpty();
		softly.assertThat(without(lostByChance, this.journal.simultaneous(lastPlanned)).limit(10))
			.as("messages that two instances handled at the same time without a crash")
			.isEmpty();
		for (Broker broker : Broker.values()) {
			softly
				.assertThat(without(lostByChance, this.journal.repeated(broker))
					.filter((handlings) -> handlings.get(0).number() <= lastPlanned))
				.as("messages that were handled twice without a crash")
				.isEmpty();
			softly.assertThat(this.journal.handlings(broker))
				.filteredOn(paused::isOutlivedBy)
				.as("messages that the paused leader began after its term")
				.isEmpty();
		}
		softly.assertAll();
	}

	private void startWithBacklog() throws Exception {
		this.producer.send(BACKLOG);
		this.producer.createKafkaGroupAtFirstMessage();
		Stream.generate(this::launch).limit(INSTANCES).toList().forEach(ListenerChaosTests::awaitReady);
		awaitAllHandled("the start");
	}

	private void stepDown() throws Exception {
		Moment moment = catchLeaderAtWork();
		command(moment.leader(), OrdersApplication.STEP_DOWN);
		command(moment.leader(), OrdersApplication.RELEASE);
		this.producer.send(BATCH);
		awaitTermAfter(moment);
		awaitAllHandled("a step-down");
	}

	/** Replaces each instance. Whenever it can, it takes the leader next. */
	private void restartAll() throws Exception {
		List<String> old = new ArrayList<>(this.instances.keySet());
		while (!old.isEmpty()) {
			Moment moment = catchLeaderAtWork();
			String name = old.contains(moment.leader()) ? moment.leader() : old.get(0);
			old.remove(name);
			command(moment.leader(), OrdersApplication.RELEASE);
			ChildJvm instance = this.instances.get(name);
			// SIGTERM, which runs Spring Boot's shutdown hook
			ProcessHandle.of(instance.pid()).orElseThrow().destroy();
			this.producer.send(BATCH);
			awaitEnd(name);
			this.instances.remove(name);
			awaitReady(launch());
			awaitAllHandled("the restart of " + name);
		}
	}

	private Moment pauseLeader() throws Exception {
		Moment moment = catchLeaderAtWork();
		ChildJvm leader = this.instances.get(moment.leader());
		leader.pause();
		this.producer.expireKafkaSessions();
		awaitTermAfter(moment);
		this.producer.send(BATCH);
		// The other brokers leave some messages with the paused instance while it is
		// connected
		awaitAllHandled(Broker.KAFKA, "a pause");
		leader.resume();
		command(moment.leader(), OrdersApplication.HOLD + " 0");
		awaitAllHandled("a pause");
		return moment;
	}

	private Moment killLeader() throws Exception {
		Moment moment = catchLeaderAtWork();
		this.instances.remove(moment.leader()).kill();
		this.producer.expireKafkaSessions();
		this.producer.send(BATCH);
		awaitAllHandled("kill -9");
		return moment;
	}

	/**
	 * Sends a batch, and waits until each listener of the leader stays within a message.
	 */
	private Moment catchLeaderAtWork() throws Exception {
		int number = this.producer.sent() + HELD;
		this.sentBeforeFault.set(this.producer.sent() + 1, this.producer.sent() + BATCH + 1);
		this.instances.keySet().forEach((name) -> command(name, OrdersApplication.HOLD + " " + number));
		this.producer.send(BATCH);
		// A leader that loses its lease lets the message go
		Await.until("the leader has reached message " + number,
				() -> this.instances.containsKey(this.journal.leaderOf(this.journal.latestTerm()))
						&& Stream.of(Broker.values())
							.allMatch((broker) -> this.journal.wasHeld(this.journal.latestTerm(), broker, number)
									|| this.journal.wasHandled(broker, number)));
		long term = this.journal.latestTerm();
		String leader = this.journal.leaderOf(term);
		boolean allWereHeld = Stream.of(Broker.values())
			.allMatch(
					(broker) -> this.journal.wasHeld(term, broker, number) && !this.journal.wasHandled(broker, number));
		Moment moment = new Moment(leader, term, allWereHeld, System.nanoTime());
		this.instances.keySet()
			.stream()
			.filter((name) -> !name.equals(leader))
			.forEach((name) -> command(name, OrdersApplication.HOLD + " 0"));
		return moment;
	}

	private ChildJvm launch() {
		String name = "instance-" + ++this.started;
		ChildJvm instance = ChildJvm.of(OrdersApplication.class)
			.options(ChildJvm.SMALL)
			.properties(Producer.properties().toList())
			.properties(List.of("lock.instance-id=" + name, "lock.nodes=" + this.redis.uri(), "lock.lease-time=4s",
					"spring.main.web-application-type=none", "spring.docker.compose.enabled=false",
					"logging.config=classpath:io/quorumlock/verification/jobs/chaos/logback.xml"))
			.errorsTo(Redirect.to(LOGS.resolve(name + ".log").toFile()))
			.start(name, (line) -> this.journal.add(name, line));
		this.instances.put(name, instance);
		return instance;
	}

	private void command(String name, String line) {
		ChildJvm instance = this.instances.get(name);
		instance.tell(line);
		awaitReady(instance);
	}

	private static void awaitReady(ChildJvm instance) {
		instance.expect(OrdersApplication.READY);
	}

	private void awaitEnd(String name) {
		Await.until(name + " has ended", this.instances.get(name).onExit()::isDone);
	}

	private void awaitTermAfter(Moment moment) {
		Await.until("a new term has begun", () -> this.journal.latestTerm(), (seen) -> seen > moment.term());
	}

	private void awaitAllHandled(String event) {
		Stream.of(Broker.values()).forEach((broker) -> awaitAllHandled(broker, event));
	}

	private void awaitAllHandled(Broker broker, String event) {
		int last = this.producer.sent();
		try {
			Await.until("all messages were handled", () -> this.journal.missing(broker, last),
					(seen) -> seen.isEmpty());
		}
		catch (AssertionError ex) {
			throw new AssertionError("After " + event + ", nobody has handled these messages: "
					+ Stream.of(Broker.values()).map((each) -> each + " " + this.journal.missing(each, last)).toList(),
					ex);
		}
	}

	private static Stream<List<Handling>> without(Set<Long> terms, List<List<Handling>> findings) {
		return findings.stream()
			.filter((handlings) -> handlings.stream().noneMatch((handling) -> terms.contains(handling.term())));
	}

	private void print(Set<Long> lostByChance) {
		for (Broker broker : Broker.values()) {
			System.out.printf("%s: %d messages were handled, %d of them more than once%n", broker, this.producer.sent(),
					this.journal.repeated(broker).size());
		}
		System.out.println("Terms that were lost without a fault of the test: " + lostByChance.size());
	}

	/**
	 * The moment just before a fault.
	 *
	 * @param leader the name of the leader
	 * @param term its term
	 * @param allWereHeld whether all its listeners were within a message, which is the
	 * case unless a lease was lost by chance
	 * @param at the time on the monotonic clock
	 */
	private record Moment(String leader, long term, boolean allWereHeld, long at) {

		boolean isOutlivedBy(Handling handling) {
			return this.allWereHeld && handling.term() == this.term && handling.begunAt() - this.at > 0;
		}

	}

}
