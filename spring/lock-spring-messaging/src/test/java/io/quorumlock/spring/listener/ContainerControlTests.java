package io.quorumlock.spring.listener;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.Lease;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.leader.StoppedContainer;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** Tests for {@link ContainerControl}, in which the test is the control thread. */
class ContainerControlTests {

	private final FakeLeaderElection election = new FakeLeaderElection();

	private final FakeContainer container = new FakeContainer();

	private long nanos;

	private boolean registryRuns = true;

	private Duration quietTime = Duration.ZERO;

	private int wakeUps;

	private final CompletableFuture<Void> prepared = new CompletableFuture<>();

	private boolean hasFetched;

	private ContainerControl control = control(true);

	@Test
	void containerStartsWithAPermitOnceTheInstanceLeads() {
		this.control.follow();
		assertThat(this.container.starts).hasValue(0);
		lead();
		this.control.follow();
		assertThat(this.container.starts).hasValue(1);
		assertThat(this.election.permits).hasSize(1);
	}

	@Test
	void handOverWaitsUntilTheContainerHasStopped() {
		lead();
		closeGate();
		pass(Duration.ofHours(1));
		assertThat(this.container.isRunning()).isFalse();
		assertThat(this.election.permits).hasSize(1);
		finishStop();
		assertThat(this.election.permits).isEmpty();
	}

	@Test
	void messageThatArrivesDuringAHandOverIsAdmittedAndKeepsTheRole() {
		lead();
		closeGate();
		Lease message = this.control.share();
		assertThat(this.control.handsBack()).isFalse();
		finishStop();
		assertThat(message.isHeld()).isTrue();
		Lease nested = this.control.share();
		message.close();
		message.close();
		assertThat(this.election.permits).hasSize(1);
		nested.close();
		assertThat(this.election.permits).isEmpty();
		assertThat(this.control.share()).isNull();
	}

	@Test
	void lostPermitStopsTheContainerAndAdmitsNothing() {
		lead();
		lose();
		assertThat(this.wakeUps).isOne();
		assertThat(this.control.share()).isNull();
		assertThat(this.control.handsBack()).isTrue();
		this.control.follow();
		assertThat(this.container.isRunning()).isFalse();
	}

	@Test
	void refusedCallWaitsForTheStopUnlessItIsOnAnEventLoop() {
		lead();
		lose();
		AtomicInteger polls = new AtomicInteger();
		given(this.control.container().takesMessages()).will((call) -> polls.incrementAndGet() < 3);
		Mono.fromRunnable(this.control::callRefused).subscribeOn(Schedulers.parallel()).block();
		assertThat(polls).hasValue(0);
		assertThat(this.wakeUps).isEqualTo(2);
		this.control.callRefused();
		assertThat(polls).hasValue(3);
	}

	@Test
	void containerOfAFormerTermStopsAlthoughTheInstanceLeadsAgain() {
		lead();
		lose();
		lead();
		assertThat(this.container.isRunning()).isFalse();
		assertThat(this.control.handsBack()).isTrue();
		finishStop();
		assertThat(this.container.starts).hasValue(2);
		assertThat(this.control.handsBack()).isFalse();
	}

	// Kafka delivers a record again only to a consumer that is new
	@Test
	void containerThatHandedAMessageBackStopsEvenIfTheRoleArrivesMeanwhile() {
		this.container.start();
		assertThat(this.control.handsBack()).isTrue();
		lead();
		assertThat(this.container.isRunning()).isFalse();
		finishStop();
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void stopThatIsNeverReportedDoesNotBlockLaterTermsForEver() {
		lead();
		lose();
		lead();
		pass(ContainerStop.LIMIT.minusMillis(1));
		assertThat(this.container.isRunning()).isFalse();
		pass(Duration.ofMillis(1));
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void containerWithoutAutoStartupStaysStopped() {
		this.control = control(false);
		lead();
		assertThat(this.container.starts).hasValue(0);
		assertThat(this.election.entered).isEmpty();
	}

	@Test
	void containerThatTheApplicationStoppedStaysStoppedInLaterTerms() {
		lead();
		this.container.stop();
		closeGate();
		lead();
		assertThat(this.container.starts).hasValue(1);
		assertThat(this.election.permits).isEmpty();
	}

	@Test
	void containerThatTheApplicationStoppedDuringItsStartStaysStopped() {
		this.container.afterStart = this.container::stop;
		lead();
		this.control.follow();
		assertThat(this.container.starts).hasValue(1);
		assertThat(this.election.permits).isEmpty();
	}

	@Test
	void containerThatTheApplicationStartedOnAFollowerWaitsForTheRole() {
		this.control = control(false);
		this.container.start();
		this.control.follow();
		finishStop();
		assertThat(this.container.isRunning()).isFalse();
		lead();
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void containerThatTheApplicationStartedOnTheLeaderGetsAPermit() {
		this.control = control(false);
		lead();
		this.container.start();
		this.control.enter().close();
		this.control.follow();
		assertThat(this.container.isRunning()).isTrue();
		assertThat(this.election.entered).hasSize(1).isEqualTo(this.election.permits);
	}

	@Test
	void wishOfTheApplicationIsKeptOnAFollower() {
		this.control.setWanted(false);
		lead();
		assertThat(this.container.starts).hasValue(0);
		this.control.setWanted(true);
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void containerStopsAndStartsWithItsRegistry() {
		lead();
		this.registryRuns = false;
		this.container.stop();
		this.control.follow();
		assertThat(this.container.isRunning()).isFalse();
		assertThat(this.election.permits).isEmpty();
		this.registryRuns = true;
		this.control.follow();
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void registryThatStopsJustBeforeTheTermKeepsTheContainerStopped() {
		// The registry runs when it is first asked, and the term begins right after that
		willAnswer((call) -> this.election.led.add("orders")).given(this.control.container()).registryRuns();
		this.control.follow();
		assertThat(this.container.starts).hasValue(0);
		assertThat(this.election.permits).isEmpty();
	}

	@Test
	void containerThatStoppedWithTheContextRunsAgainAfterARestart() {
		lead();
		this.container.stop();
		closeGate();
		this.control.restarted();
		lead();
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void failedStartIsReportedAndTriedAgainAfterADelay() {
		this.container.startFailure = new IllegalStateException("No broker");
		try (Warnings warnings = new Warnings(ContainerControl.class)) {
			lead();
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("Could not start the inbox", "'orders'");
		}
		finishStop();
		assertThat(this.election.permits).isEmpty();
		assertThat(this.control.stopped()).isEqualTo(new StoppedContainer("the inbox", true));
		this.container.startFailure = null;
		pass(ContainerControl.RETRY_DELAY.minusMillis(1));
		assertThat(this.container.starts).hasValue(1);
		pass(Duration.ofMillis(1));
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void containerThatStopsItselfAfterAFailedStartIsTriedAgain() {
		this.container.afterStart = () -> {
			throw new IllegalStateException("No queue");
		};
		lead();
		this.container.afterStart = () -> {
		};
		this.container.stop();
		this.container.finishLastMessage();
		pass(ContainerControl.RETRY_DELAY);
		assertThat(this.container.isRunning()).isTrue();
	}

	@Test
	void leaderWarnsOnceThatNobodyConsumes() {
		lead();
		try (Warnings warnings = new Warnings(ContainerControl.class)) {
			this.container.stop();
			this.control.follow();
			this.control.follow();
			assertThat(warnings.messages()).singleElement().asString().contains("the inbox", "no instance consumes");
		}
	}

	@Test
	void containerThatKeepsRunningAfterItsReportKeepsTheRoleAndIsAskedOnceASecond() {
		lead();
		this.container.ignoresStop = true;
		closeGate();
		finishStop();
		finishStop();
		assertThat(this.container.stops).hasValue(1);
		assertThat(this.election.permits).hasSize(1);
		this.container.ignoresStop = false;
		pass(ContainerStop.REPEAT_DELAY);
		finishStop();
		assertThat(this.container.stops).hasValue(2);
		assertThat(this.election.permits).isEmpty();
	}

	@Test
	void messagesThatArriveAfterTheReportOfAnUnknownContainerKeepTheRole() {
		this.quietTime = AddedContainer.QUIET_TIME;
		lead();
		closeGate();
		finishStop();
		for (int message = 0; message < 3; message++) {
			this.control.share().close();
			pass(this.quietTime);
		}
		try (Lease slow = this.control.share()) {
			pass(this.quietTime);
			pass(this.quietTime);
			assertThat(slow.isHeld()).isTrue();
		}
		assertThat(this.election.permits).hasSize(1);
		pass(this.quietTime);
		assertThat(this.election.permits).isEmpty();
	}

	@Test
	void containerThatHasBegunToDrainStopsAfterwardsEvenIfTheInstanceLeadsAgain() {
		beginDrain();
		closeGate();
		lead();
		this.hasFetched = false;
		this.control.follow();
		finishStop();
		assertThat(this.container.starts).hasValue(2);
		assertThat(this.control.handOver()).isNull();
	}

	@Test
	void drainedContainerLetsTheGateCloseAndStaysStoppedInThatTerm() {
		beginDrain();
		assertThat(this.prepared).isNotDone();
		this.hasFetched = false;
		this.control.follow();
		assertThat(this.prepared).isDone();
		finishStop();
		assertThat(this.container.starts).hasValue(1);
		assertThat(this.election.permits).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "60, 30", "15, 15" })
	void shutdownShortensADrainButNeverExtendsIt(int commanded, int end) {
		beginDrain(Duration.ofSeconds(commanded));
		pass(Duration.ofSeconds(10));
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.control.shutDown(done);
		pass(Duration.ofSeconds(end - 11));
		assertThat(done).isNotDone();
		pass(Duration.ofSeconds(1));
		assertThat(done).isDone();
	}

	@ParameterizedTest
	@CsvSource({ "-9, 0, 4, false", "-9, 0, 5, true", "3, 0, 7, false", "3, 0, 8, true", "3, 6, 14, false",
			"3, 6, 15, true", "10, 6, 18, false", "10, 6, 19, true" })
	void callThatHoldsUpTheDrainIsOverdue(int begun, int slowest, int elapsed, boolean overdue) {
		beginDrain();
		long begunAt = this.control.ticker().nanos() + Duration.ofSeconds(begun).toNanos();
		this.control.handOver().recordMessage(Duration.ofSeconds(slowest).toNanos());
		pass(Duration.ofSeconds(elapsed));
		assertThat(this.control.handOver().isOverdue(begunAt, Duration.ofSeconds(5))).isEqualTo(overdue);
	}

	@Test
	void lossOfTheRoleEndsTheDrain() {
		beginDrain();
		lose();
		this.control.follow();
		assertThat(this.container.isRunning()).isFalse();
	}

	@Test
	void stopByTheApplicationEndsTheDrain() {
		beginDrain();
		this.control.setWanted(false);
		assertThat(this.container.isRunning()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ ", 0, 14, true", ", 0, 15, false", ", 8, 9, true", ", 8, 10, false", "4, 0, 2, true", "4, 0, 3, false",
			"60, 0, 44, true" })
	void drainLeavesTimeForTheLastMessage(Integer commanded, int slowest, int elapsed, boolean hasTime) {
		beginDrain(Duration.ofSeconds((commanded != null) ? commanded : 20));
		this.control.handOver().recordMessage(Duration.ofSeconds(slowest).toNanos());
		pass(Duration.ofSeconds(elapsed));
		assertThat(this.control.handOver().hasTimeForMessage()).isEqualTo(hasTime);
	}

	@Test
	void containerThatStoppedUnaskedIsReportedInEachTerm() {
		lead();
		assertThat(this.control.stopped()).isNull();
		this.container.stop();
		closeGate();
		assertThat(this.control.stopped()).isNull();
		lead();
		assertThat(this.control.stopped()).isEqualTo(new StoppedContainer("the inbox", false));
		this.control.setWanted(false);
		assertThat(this.control.stopped()).isNull();
	}

	@Test
	void closingStopsTheContainerForGood() {
		lead();
		this.control.close();
		finishStop();
		assertThat(this.container.isRunning()).isFalse();
		assertThat(this.election.permits).isEmpty();
	}

	private void beginDrain() {
		beginDrain(Duration.ofSeconds(20));
	}

	private void beginDrain(Duration timeout) {
		this.hasFetched = true;
		lead();
		this.control.prepareStepDown(1, timeout, this.prepared);
		assertThat(this.container.isRunning()).isTrue();
	}

	private void lead() {
		this.election.led.add("orders");
		this.control.follow();
	}

	private void closeGate() {
		this.election.led.clear();
		this.control.follow();
	}

	private void lose() {
		this.election.led.clear();
		List.copyOf(this.election.permits).forEach(FakeLease::lose);
	}

	private void finishStop() {
		this.container.finishLastMessage();
		this.control.follow();
	}

	private void pass(Duration time) {
		this.nanos += time.toNanos();
		this.control.follow();
	}

	private ManagedContainer inbox(boolean autoStartup) {
		ManagedContainer inbox = mock(ManagedContainer.class);
		given(inbox.name()).willReturn("the inbox");
		given(inbox.role()).willReturn("orders");
		given(inbox.lifecycle()).willReturn(this.container);
		given(inbox.autoStartup()).willReturn(autoStartup);
		given(inbox.isRunning()).will((call) -> this.container.isRunning());
		given(inbox.registryRuns()).will((call) -> this.registryRuns);
		given(inbox.finishesFetched()).willReturn(true);
		given(inbox.drains(any())).will((call) -> this.hasFetched);
		given(inbox.quietTime()).will((call) -> this.quietTime);
		willAnswer((call) -> {
			this.container.stop(call.getArgument(0));
			return null;
		}).given(inbox).stop(any());
		return inbox;
	}

	private ContainerControl control(boolean autoStartup) {
		Ticker ticker = new Ticker() {

			@Override
			public long nanos() {
				return ContainerControlTests.this.nanos;
			}

			@Override
			public long wallMicros() {
				return 0;
			}

		};
		return new ContainerControl(inbox(autoStartup), () -> this.election.leadership("orders"),
				() -> Duration.ofSeconds(20), ticker, () -> this.wakeUps++);
	}

}
