package io.quorumlock.spring.autoconfigure;

import java.util.Objects;
import java.util.concurrent.Executor;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.EngineBreakdown;
import io.quorumlock.time.MemoryRetry;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Publishes {@link LivenessState#BROKEN} when an error has stopped the lock engine, so
 * that the platform restarts the instance.
 */
final class BrokenLiveness implements ApplicationListener<AvailabilityChangeEvent<?>> {

	private final ConfigurableApplicationContext context;

	private final EngineBreakdown breakdown;

	private final Runnable publish = this::publish;

	private BrokenLiveness(ConfigurableApplicationContext context, EngineBreakdown breakdown) {
		this.context = context;
		this.breakdown = breakdown;
	}

	/**
	 * Watches a lock manager and the timers of the Spring layer. The listeners of the
	 * event run on the given executor.
	 */
	static void watch(QuorumLockManager manager, TimeSource time, ConfigurableApplicationContext context,
			Executor callbacks) {
		BrokenLiveness liveness = new BrokenLiveness(context, QuorumLockManager.internalsOf(manager).breakdown());
		context.addApplicationListener(liveness.new LateRegistration());
		if (time instanceof SystemTimeSource timers) {
			timers.reportTo(liveness.breakdown);
		}
		liveness.breakdown.onBreakdown(() -> callbacks.execute(() -> MemoryRetry.run(liveness.publish)));
	}

	/**
	 * Spring Boot publishes {@code CORRECT} at the end of the start, even after a
	 * breakdown. The listeners of a parent context get that event after this one, so they
	 * are corrected when the readiness follows.
	 */
	@Override
	public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		if ((event.getState() == LivenessState.CORRECT || event.getState() == ReadinessState.ACCEPTING_TRAFFIC)
				&& this.breakdown.hasOccurred()) {
			publish();
		}
	}

	private void publish() {
		if (!this.context.isClosed()) {
			AvailabilityChangeEvent.publish(this.context, Objects.requireNonNull(this.breakdown.cause()),
					LivenessState.BROKEN);
		}
	}

	/**
	 * Registers the listener behind all others. Those that followed it would get
	 * {@code BROKEN} before {@code CORRECT}, and keep the latter.
	 */
	private final class LateRegistration implements ApplicationListener<ApplicationStartedEvent> {

		@Override
		public void onApplicationEvent(ApplicationStartedEvent event) {
			ConfigurableApplicationContext started = BrokenLiveness.this.context;
			// An earlier listener may have closed the application
			if (started.isActive()) {
				// A lazy bean that listens takes its place when it is created
				started.getBeanProvider(ApplicationAvailability.class).getIfUnique();
				// The event of a child application may have come first
				started.removeApplicationListener(BrokenLiveness.this);
				started.addApplicationListener(BrokenLiveness.this);
			}
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
