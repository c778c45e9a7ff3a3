package io.quorumlock.node.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import org.jspecify.annotations.Nullable;

/**
 * An operation, and its answer as soon as that is final. If the store fails in the middle
 * of a batch, only the operations without an answer have to be run again.
 */
public final class PendingOperation {

	private final Operation operation;

	private final Runnable answered;

	private @Nullable Answer answer;

	private PendingOperation(Operation operation, Runnable answered) {
		this.answered = answered;
		this.operation = operation;
	}

	/** Returns a request without an answer for each operation. */
	public static List<PendingOperation> of(List<Operation> operations) {
		return of(operations, () -> {
		});
	}

	/**
	 * Returns a request without an answer for each operation.
	 * @param answered is run once for each request, when it has got its answer
	 */
	public static List<PendingOperation> of(List<Operation> operations, Runnable answered) {
		List<PendingOperation> requests = new ArrayList<>(operations.size());
		for (Operation operation : operations) {
			requests.add(new PendingOperation(operation, answered));
		}
		return requests;
	}

	/** Returns the answers of requests that have all been answered. */
	public static List<Answer> answers(List<PendingOperation> requests) {
		List<Answer> answers = new ArrayList<>(requests.size());
		for (PendingOperation request : requests) {
			answers.add(Objects.requireNonNull(request.answer));
		}
		return answers;
	}

	public Operation operation() {
		return this.operation;
	}

	/** Whether the request has no answer yet. */
	public boolean isOpen() {
		return this.answer == null;
	}

	public void answer(Answer answer) {
		boolean wasOpen = isOpen();
		this.answer = answer;
		if (wasOpen) {
			this.answered.run();
		}
	}

}
