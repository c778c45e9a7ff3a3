package io.quorumlock.spring.listener;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.method.ListenerKind;
import org.slf4j.Logger;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Warns of {@code @LeaderOnly} listeners that also receive messages on followers. It
 * waits until the application is ready, because a runner may add their containers before
 * that.
 */
public record UnmanagedListenerCheck(LeaderInspection inspection, RoleContainers containers,
		ApplicationContext context) implements ApplicationListener<ApplicationReadyEvent> {

	private static final Logger logger = Loggers.get(UnmanagedListenerCheck.class);

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		if (event.getApplicationContext().equals(this.context)) {
			this.containers.lateBindings().report(this.inspection);
			this.inspection.throwingListeners().forEach(this::check);
		}
	}

	private void check(LeaderInspection.ThrowingListener listener) {
		if (listener.kind() == ListenerKind.PERSISTENT_EVENT) {
			logger.atWarn()
				.addKeyValue("role", listener.role())
				.log("{} listens to events that Spring Modulith stores. On a follower it throws NotLeaderException, "
						+ "so the event remains incomplete. Resubmit incomplete events from a @LeaderOnly @Scheduled "
						+ "method, and set onFollower = THROW to confirm that. See the page 'Leaders and listeners' "
						+ "of the reference", listener.name());
		}
		else if (!this.containers.hasAdded(listener.role())
				&& this.containers.lateBindings().of(listener.role()).findAny().isEmpty()) {
			logger.atWarn()
				.addKeyValue("role", listener.role())
				.log("{} is a message listener whose container also runs on followers. There it throws "
						+ "NotLeaderException, and the broker may give the message up after some attempts. Switch off "
						+ "the container's automatic startup and call LeaderContainers.add(\"{}\", container). See "
						+ "the page 'Leaders and listeners' of the reference", listener.name(), listener.role());
		}
	}

}
