package io.quorumlock.spring.event;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.term.LeadershipListener;
import io.quorumlock.election.term.OnGrantedFailure;
import io.quorumlock.election.term.RoleSettings;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.core.Ordered;

/**
 * Publishes events to an application context that may still be starting. At that time,
 * the context itself would skip the {@code @EventListener} methods, and create listener
 * beans on the publishing thread.
 * <p>
 * During the start, the listeners that exist get an event at once, because the start may
 * wait for them. An {@link EventBacklog} keeps the event for the other listeners. At the
 * end of the refresh, the starting thread creates the lazy listeners of those events. It
 * never calls them, so a listener that blocks or fails does not affect the start. Later
 * events go straight to the context. So do all events if the application has a
 * multicaster class of its own, which may deliver them in any way.
 */
public final class StartupEventPublisher implements ApplicationEventPublisher {

	private final ConfigurableApplicationContext context;

	private final Consumer<Object> lateFailure;

	/**
	 * The backlog of each role, and for other events that of each publishing thread. One
	 * of them never waits for the listeners of another.
	 */
	private final Map<Object, EventBacklog> backlogs = new ConcurrentHashMap<>();

	/** The types of the events so far. Guarded by this object. */
	private final Set<Class<?>> types = new HashSet<>();

	/** One event of each type whose lazy listeners are due. Guarded by this object. */
	private final Queue<Object> samples = new ArrayDeque<>();

	private final Thread starter = Thread.currentThread();

	private final CountDownLatch started = new CountDownLatch(1);

	public StartupEventPublisher(ConfigurableApplicationContext context) {
		this(context, (event) -> {
		});
	}

	private StartupEventPublisher(ConfigurableApplicationContext context, Consumer<Object> lateFailure) {
		this.context = context;
		this.lateFailure = lateFailure;
		if (!context.isRunning()) {
			context.addApplicationListener(new ContextListener());
		}
		// Asks again, because another thread may have ended the refresh meanwhile
		if (context.isRunning() || !ListenerSnapshot.supports(context)) {
			this.started.countDown();
		}
	}

	/**
	 * Returns a publisher for the events of roles. The election does not see the
	 * exception of a listener that gets a grant late, so this publisher applies
	 * {@code lock.leader.on-granted-failure} to it.
	 * @param election the name of the election's bean
	 */
	public static LeadershipListener forRoles(ConfigurableApplicationContext context, String election,
			Function<String, RoleSettings> settings) {
		return new StartupEventPublisher(context, (event) -> {
			if (event instanceof LeadershipGranted granted && granted.isCurrent()
					&& settings.apply(granted.role()).onGrantedFailure() == OnGrantedFailure.STEP_DOWN) {
				context.getBean(election, LeaderElection.class)
					.leadership(granted.role())
					.command(new LeadershipCommand.StepDown(granted.term(), null, null));
			}
		})::publishEvent;
	}

	@Override
	public void publishEvent(Object event) {
		expect(event);
		Object key = (event instanceof LeadershipEvent leadership) ? leadership.role() : Thread.currentThread();
		EventBacklog backlog = isStarting() ? this.backlogs.computeIfAbsent(key, this::newBacklog)
				: this.backlogs.get(key);
		if (backlog == null || !backlog.publish(event)) {
			this.context.publishEvent(event);
		}
	}

	private boolean isStarting() {
		return this.started.getCount() > 0;
	}

	private EventBacklog newBacklog(Object key) {
		return new EventBacklog(this.context, this.starter, this.started, this.lateFailure,
				() -> this.backlogs.remove(key));
	}

	/** Notes that an event has occurred, so that its lazy listeners will be created. */
	void expect(Object event) {
		if (isStarting()) {
			synchronized (this) {
				if (isStarting() && this.types.add(event.getClass())) {
					this.samples.add(event);
				}
			}
		}
	}

	/** Returns the next sample. If there is none, it ends the start. */
	private synchronized @Nullable Object nextSample() {
		Object sample = this.samples.poll();
		if (sample == null) {
			this.started.countDown();
		}
		return sample;
	}

	/** Ends the start. It comes first, because other listeners may wait for an event. */
	private final class ContextListener implements ApplicationListener<ApplicationContextEvent>, Ordered {

		@Override
		public void onApplicationEvent(ApplicationContextEvent event) {
			ConfigurableApplicationContext own = StartupEventPublisher.this.context;
			if (!event.getApplicationContext().equals(own) || event instanceof ContextStoppedEvent) {
				return;
			}
			for (Object sample = nextSample(); sample != null; sample = nextSample()) {
				ListenerSnapshot.ofAll(own).createListenersOf(sample);
			}
			if (event instanceof ContextClosedEvent) {
				// An application may end as soon as it has started
				StartupEventPublisher.this.backlogs.values().forEach(EventBacklog::awaitDelivery);
			}
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

	}

}
