package io.quorumlock.jdbc.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.PendingOperation;
import org.jspecify.annotations.Nullable;

/** The requests of a batch that concern one name and have no answer yet, in order. */
final class NameRequests {

	private final String name;

	private final Deque<PendingOperation> open = new ArrayDeque<>(2);

	private int tries;

	private @Nullable Outcome unconfirmed;

	NameRequests(String name) {
		this.name = name;
	}

	String name() {
		return this.name;
	}

	void add(PendingOperation request) {
		this.open.add(request);
	}

	boolean isDone() {
		return this.open.isEmpty();
	}

	Operation first() {
		return this.open.element().operation();
	}

	/**
	 * Returns the next operations that one change of the row can store: consecutive
	 * acquires and releases of one session, consecutive saves of one lease, consecutive
	 * reads, or else a single operation. Each such step can be repeated without harm if
	 * it is not known whether it was stored.
	 */
	List<Operation> nextStep() {
		SessionId session = session();
		List<Operation> step = new ArrayList<>(2);
		for (PendingOperation request : this.open) {
			Operation operation = request.operation();
			SessionId asking = operation.session();
			if (!joinsFirst(operation) || (asking != null && !Objects.equals(asking, session))) {
				break;
			}
			step.add(operation);
		}
		return step.isEmpty() ? List.of(first()) : step;
	}

	/** Returns the session of the next step, or {@code null} if it has only queries. */
	@Nullable SessionId session() {
		for (PendingOperation request : this.open) {
			Operation operation = request.operation();
			if (operation.session() != null) {
				return joinsFirst(operation) ? operation.session() : first().session();
			}
		}
		return null;
	}

	/** Returns whether an open request reads or saves a value. */
	boolean concernsValues() {
		for (PendingOperation request : this.open) {
			if (concernsValues(request.operation())) {
				return true;
			}
		}
		return false;
	}

	static boolean concernsValues(Operation operation) {
		return operation instanceof Operation.SaveValue || operation instanceof Operation.ReadValue
				|| operation instanceof Operation.QueryValue;
	}

	private boolean joinsFirst(Operation operation) {
		if (first() instanceof Operation.SaveValue first) {
			return operation instanceof Operation.SaveValue save && save.lease() == first.lease();
		}
		return isRead(first()) ? isRead(operation)
				: operation instanceof Operation.Acquire || operation instanceof Operation.Release;
	}

	private static boolean isRead(Operation operation) {
		return operation instanceof Operation.QueryOwner || operation instanceof Operation.QueryValue
				|| operation instanceof Operation.ReadValue;
	}

	/** Gives the first requests their final answers. */
	void answer(List<Answer> answers) {
		for (Answer answer : answers) {
			this.open.remove().answer(answer);
		}
		this.tries = 0;
		this.unconfirmed = null;
	}

	/** Counts an attempt at the next step, or fails that step if there were too many. */
	boolean mayTry() {
		if (++this.tries > LeaseStore.MAX_TRIES) {
			answer(Collections.nCopies(nextStep().size(), LeaseStore.GAVE_UP));
			return false;
		}
		return true;
	}

	/** Notes a change that was sent, and may or may not have been stored. */
	void unconfirmed(Outcome outcome) {
		this.unconfirmed = outcome;
	}

	/**
	 * Returns the outcome of the unconfirmed change if the row shows that it was stored.
	 */
	@Nullable Outcome confirmedBy(NameRow row) {
		Outcome sent = this.unconfirmed;
		return (sent != null && sent.change() != null && sent.change().hasLedTo(row)) ? sent : null;
	}

	/**
	 * What the rules have decided about a step.
	 *
	 * @param change what must be stored before the answers count, {@code null} if nothing
	 */
	record Outcome(List<Answer> answers, @Nullable NameChange change, List<NodeDecision.Message> messages) {
	}

}
