package io.quorumlock.election.campaign;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.term.LeaderGate;
import io.quorumlock.election.term.LeaderGateMutants;
import io.quorumlock.election.term.LeadershipListener;
import io.quorumlock.simulation.ElectionFactory;

/**
 * Elections that leave out a rule of leadership.
 */
public final class ElectionMutants {

	/** The lease is released whether or not work is under way. */
	public static final ElectionFactory NOT_WAITING_FOR_WORK = gates(LeaderGateMutants.IDLE);

	/** The gate stays open until the lease is released. */
	public static final ElectionFactory CLOSING_TOO_LATE = gates(LeaderGateMutants.NEVER_CLOSED);

	/** The gate opens before the listeners have dealt with the grant. */
	public static final ElectionFactory OPENING_TOO_EARLY = gates(LeaderGateMutants.ALWAYS_OPEN);

	/** Work is not told to end when it takes too long. */
	public static final ElectionFactory NOT_CANCELLING_WORK = gates(LeaderGateMutants.KEEPING_PERMITS);

	/** The end of a term is told twice. */
	public static final ElectionFactory TELLING_TWICE = listeners(
			(listener) -> (event) -> tell(listener, event, event instanceof LeadershipRevoked ? 2 : 1));

	/** The end of a term is not told. */
	public static final ElectionFactory NOT_TELLING = listeners(
			(listener) -> (event) -> tell(listener, event, event instanceof LeadershipRevoked ? 0 : 1));

	/** A lost term is the last that an instance campaigns for. */
	public static final ElectionFactory GIVING_UP = (engine, settings, listener, mailboxes) -> {
		Set<String> lost = new HashSet<>();
		LeadershipListener noting = (event) -> {
			if (event instanceof LeadershipRevoked revoked && !revoked.cause().isPlanned()) {
				lost.add(event.role());
			}
			listener.onEvent(event);
		};
		// What comes next in the mailbox is that the campaign goes on
		return ElectionAccess.election(engine, settings, noting,
				(role) -> (task) -> mailboxes.apply(role).execute(() -> {
					if (!lost.remove(role)) {
						task.run();
					}
				}));
	};

	private ElectionMutants() {
	}

	private static ElectionFactory gates(LeaderGate.Factory gates) {
		return (engine, settings, listener, mailboxes) -> ElectionAccess.election(engine, settings, listener, mailboxes,
				gates);
	}

	private static ElectionFactory listeners(UnaryOperator<LeadershipListener> change) {
		return (engine, settings, listener, mailboxes) -> ElectionAccess.election(engine, settings,
				change.apply(listener), mailboxes);
	}

	private static void tell(LeadershipListener listener, LeadershipEvent event, int times) {
		for (int i = 0; i < times; i++) {
			listener.onEvent(event);
		}
	}

}
