package io.quorumlock.spring.event;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ReflectionUtils;

/**
 * One sequence of events during the start of an application. Each listener gets the
 * events once and in order, as soon as it exists. Spring does not announce new listeners,
 * so a thread looks for them until the start has ended or failed.
 */
final class EventBacklog {

	private static final Logger logger = Loggers.get(EventBacklog.class);

	private static final int CAPACITY = 10_000;

	private static final long POLL_MILLIS = 20;

	/** How many polls have to find the starting thread waiting before it gets help. */
	private static final int PATIENCE_POLLS = 25;

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	private final LogThrottle failures = new LogThrottle(logger);

	private final ConfigurableApplicationContext context;

	private final Thread starter;

	private final CountDownLatch started;

	private final Consumer<Object> lateFailure;

	private final Runnable onEnd;

	private final Thread thread = DaemonThreads.thread(this::run, "lock-startup-events");

	/** Guards the fields below, and is held while listeners are called. */
	private final Lock lock = new ReentrantLock();

	private final Deque<HeldEvent> held = new ArrayDeque<>();

	/** The listeners that have got all held events. */
	private @Nullable ListenerSnapshot served;

	private boolean polling;

	private boolean overflowed;

	private int waitingPolls;

	/**
	 * Creates an empty backlog.
	 * @param starter the thread that starts the context
	 * @param started opens when the start is over
	 * @param lateFailure receives each event for which a late listener has failed
	 * @param onEnd runs when the backlog is no longer needed
	 */
	EventBacklog(ConfigurableApplicationContext context, Thread starter, CountDownLatch started,
			Consumer<Object> lateFailure, Runnable onEnd) {
		this.context = context;
		this.starter = starter;
		this.started = started;
		this.lateFailure = lateFailure;
		this.onEnd = onEnd;
	}

	/**
	 * Delivers an event to the listeners that exist and to the parent context, and keeps
	 * it for the other listeners. Throws the first exception of a listener.
	 * @return {@code false} if the start is over. All earlier events have then been
	 * delivered, and the caller must publish this event itself
	 */
	boolean publish(Object event) {
		List<Throwable> thrown = new ArrayList<>();
		this.lock.lock();
		try {
			if (this.started.getCount() == 0) {
				end();
				return false;
			}
			ListenerSnapshot existing = catchUp();
			existing.deliver(event, hold(event).receivers(), thrown::add);
		}
		finally {
			this.lock.unlock();
		}
		if (!thrown.isEmpty()) {
			ReflectionUtils.rethrowRuntimeException(thrown.get(0));
		}
		ApplicationContext parent = this.context.getParent();
		if (parent != null) {
			parent.publishEvent(event);
		}
		return true;
	}

	private HeldEvent hold(Object event) {
		if (!this.polling) {
			this.polling = true;
			this.thread.start();
		}
		if (this.held.size() >= CAPACITY) {
			dropOldest();
		}
		HeldEvent added = new HeldEvent(event, Collections.newSetFromMap(new IdentityHashMap<>(2)));
		this.held.add(added);
		return added;
	}

	private void dropOldest() {
		if (!this.overflowed) {
			this.overflowed = true;
			logger.info("More than {} lock events have occurred while the application starts. Listeners that do not "
					+ "exist yet will get only the latest ones", CAPACITY);
		}
		if (this.held.remove().event() instanceof LeadershipGranted) {
			// No listener may see the end of a term without its beginning
			this.held.stream()
				.filter((each) -> each.event() instanceof LeadershipRevoked)
				.findFirst()
				.ifPresent(this.held::remove);
		}
	}

	private void run() {
		boolean isOver = false;
		while (!isOver) {
			Waits.uninterruptibly(() -> this.started.await(POLL_MILLIS, TimeUnit.MILLISECONDS));
			this.lock.lock();
			try {
				isOver = this.started.getCount() == 0 || !this.context.isActive();
				if (isOver) {
					end();
				}
				else {
					helpWaitingStart();
					catchUp();
				}
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	/**
	 * Creates the lazy listeners if the starting thread waits although all other beans
	 * exist. It may be waiting for one of them, for example in a {@code SmartLifecycle}.
	 */
	private void helpWaitingStart() {
		Thread.State state = this.starter.getState();
		if ((state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING) && hasAllEagerBeans()
				&& ++this.waitingPolls % PATIENCE_POLLS == 0) {
			ListenerSnapshot all = ListenerSnapshot.ofAll(this.context);
			this.held.forEach((each) -> all.createListenersOf(each.event()));
		}
	}

	private boolean hasAllEagerBeans() {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		return beans.isConfigurationFrozen() && Stream.of(beans.getBeanDefinitionNames()).allMatch((name) -> {
			BeanDefinition bean = beans.getMergedBeanDefinition(name);
			return beans.containsSingleton(name) || bean.isLazyInit() || bean.isAbstract() || !bean.isSingleton();
		});
	}

	/** Serves the listeners that have come into being, and returns all that exist. */
	private ListenerSnapshot catchUp() {
		ListenerSnapshot existing = ListenerSnapshot.ofExisting(this.context);
		ListenerSnapshot before = this.served;
		if (before != null && before.hasListenersOf(existing)) {
			return before;
		}
		this.served = existing;
		replay(existing);
		return existing;
	}

	private void end() {
		if (!this.held.isEmpty() && this.context.isActive()) {
			// These come first, because a bean that cannot be created hides all others
			catchUp();
			replay(ListenerSnapshot.ofAll(this.context));
		}
		this.held.clear();
		this.onEnd.run();
	}

	private void replay(ListenerSnapshot listeners) {
		for (HeldEvent each : List.copyOf(this.held)) {
			listeners.deliver(each.event(), each.receivers(), (failure) -> {
				this.failures.atError()
					.setCause(failure)
					.log("A listener threw an exception for {}. Handle the exception in the listener", each.event());
				this.lateFailure.accept(each.event());
			});
		}
	}

	/** Waits for at most two seconds until the held events are delivered. */
	void awaitDelivery() {
		if (!this.thread.equals(Thread.currentThread())) {
			try {
				Waits.run(() -> this.thread.join(CLOSE_TIMEOUT.toMillis()));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** An event, and the listeners that have got it. */
	private record HeldEvent(Object event, Set<Object> receivers) {
	}

}
