package io.quorumlock.verification.histories;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.FaultProxy.Direction;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Event.Kind;

import static org.assertj.core.api.Assertions.assertThat;

/** Records the events of a {@link HistoryWorker}, and causes its faults. */
@RealTime
final class HistoryInstance implements AutoCloseable {

	private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:(\\d+)");

	private final List<FaultProxy> proxies = new ArrayList<>();

	private final String name;

	private final Queue<Event> events;

	private final Path log;

	private final ChildJvm jvm;

	private volatile boolean started;

	private volatile long servedAt = Long.MIN_VALUE;

	private volatile long leadingAt = Long.MIN_VALUE;

	HistoryInstance(String name, String classPath, Plan plan, String addresses, Queue<Event> events, Path folder) {
		this.name = name;
		this.events = events;
		this.log = folder.resolve(name + ".log");
		this.jvm = ChildJvm.of(HistoryWorker.class)
			.options(ChildJvm.SMALL)
			.options(ChildJvm.UNVERIFIED)
			.classPath(classPath)
			.arguments(name, plan.leaseTime().toString(), plan.restartGuard().toString())
			.arguments((plan.store().hasProxies() ? proxy(addresses) : addresses).split(" ", -1))
			.errorsTo(Redirect.to(this.log.toFile()))
			.start(name, this::record);
	}

	private String proxy(String addresses) {
		return ADDRESS.matcher(addresses).replaceAll((address) -> {
			FaultProxy proxy = FaultProxy.start(Integer.parseInt(address.group(1)));
			this.proxies.add(proxy);
			return "127.0.0.1:" + proxy.port();
		});
	}

	private boolean record(String line) {
		if (line.endsWith(Event.END)) {
			Event event = Event.parse(line);
			this.events.add(event);
			this.started = true;
			if (event.is(Kind.GRANTED, Event.HOT)) {
				this.servedAt = event.time();
			}
			else if (event.is(Kind.HELD, Event.ROLE)) {
				this.leadingAt = event.time();
			}
		}
		return true;
	}

	String name() {
		return this.name;
	}

	void awaitStart() {
		Await.sparinglyUntil(this.name + " has started, see " + this.log, () -> isAlive() && this.started);
	}

	void awaitLockAfter(long time) {
		Await.sparinglyUntil(this.name + " gets the common lock, see " + this.log,
				() -> isAlive() && this.servedAt > time);
	}

	boolean hasLedAfter(long time) {
		return this.leadingAt > time;
	}

	private boolean isAlive() {
		assertThat(this.jvm.onExit()).as("the end of %s, see %s", this.name, this.log).isNotDone();
		return true;
	}

	/** Causes a fault, and returns what ends it. */
	Runnable strike(Action fault) {
		note(Kind.DISTURBED);
		if (fault == Action.PAUSE) {
			this.jvm.pause();
			return this.jvm::resume;
		}
		for (FaultProxy proxy : this.proxies) {
			switch (fault) {
				case CUT_OFF -> proxy.stall();
				case REFUSE -> proxy.refuse();
				case RESET -> proxy.reset();
				case DELAY -> proxy.delay(Duration.ofMillis(150));
				case DROP_REQUESTS -> proxy.drop(Direction.TO_SERVER);
				case DROP_REPLIES -> proxy.drop(Direction.TO_CLIENT);
				case HALF_OPEN -> proxy.halfOpen();
				default -> throw new IllegalArgumentException("An instance has no fault " + fault);
			}
		}
		return () -> this.proxies.forEach(FaultProxy::heal);
	}

	/** Ends the instance as a step of the history, either in order or by killing it. */
	void end(Action action) {
		isAlive();
		note(Kind.ENDED);
		if (action == Action.STOP) {
			this.jvm.close();
			assertThat(this.jvm.onExit().join()).as("the exit code of %s, see %s", this.name, this.log).isZero();
		}
		close();
	}

	private void note(Kind kind) {
		this.events.add(new Event(System.nanoTime(), this.name, kind, "-", 0, 0));
	}

	@Override
	public void close() {
		this.jvm.discard();
		this.proxies.forEach(FaultProxy::close);
	}

}
