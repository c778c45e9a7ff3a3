package io.quorumlock.quorum.command;

import java.time.Duration;
import java.util.function.Supplier;

import io.quorumlock.node.Mailbox;
import io.quorumlock.time.EngineThread;

/**
 * Saves the notice of this instance in the {@link Mailbox}: at once when it has changed,
 * and otherwise before it expires. It saves nothing if all instances get messages. Only
 * the engine thread uses this class.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class NoticeWriter {

	/**
	 * The age from which a notice is saved again. The rest of its lifetime leaves room
	 * for a few more attempts.
	 */
	private static final Duration RENEWAL = Duration.ofSeconds(35);

	private final Mailbox mailbox;

	private final EngineThread thread;

	private Supplier<String> text = () -> "";

	/** Whether the store may have a notice of this instance. */
	private boolean mayBeStored;

	/** Whether a change has not been saved yet. */
	private boolean isChanged;

	/** Whether a save is queued or under way. */
	private boolean isSaving;

	private long savedAt;

	/** Until when another instance counts as polling, by the ticker. */
	private long otherPollsUntil;

	NoticeWriter(Mailbox mailbox, EngineThread thread) {
		this.mailbox = mailbox;
		this.thread = thread;
		this.otherPollsUntil = thread.nanos();
	}

	/** Sets the source of the notice, which returns an empty text if there is none. */
	public void setText(Supplier<String> text) {
		this.text = text;
	}

	/**
	 * Returns whether this instance, or another instance that it has heard from lately,
	 * gets no messages.
	 */
	public boolean isAnybodyPolling() {
		return this.mailbox.isPolled() || this.otherPollsUntil - this.thread.nanos() > 0;
	}

	/**
	 * Notes that another instance gets no messages. An instance behind a pooler can still
	 * send them, and tells those that are connected directly.
	 */
	public void otherPolls() {
		boolean isNews = !isAnybodyPolling();
		this.otherPollsUntil = this.thread.nanos() + Mailbox.NOTICE_LIFETIME.toNanos();
		if (isNews) {
			changed();
		}
	}

	/** Saves the notice after the present turn of the engine thread. */
	public void changed() {
		this.isChanged = true;
		if (!this.isSaving && isAnybodyPolling()) {
			this.isSaving = true;
			this.thread.timers().later(this::save);
		}
	}

	void saveIfDue() {
		boolean isOld = this.mayBeStored && this.thread.nanos() - this.savedAt >= RENEWAL.toNanos();
		if ((this.isChanged || isOld) && !this.isSaving && isAnybodyPolling()) {
			save();
		}
	}

	private void save() {
		String notice = this.text.get();
		this.isChanged = false;
		this.isSaving = !notice.isEmpty() || this.mayBeStored;
		if (this.isSaving) {
			this.mayBeStored = true;
			this.savedAt = this.thread.nanos();
			this.mailbox.saveNotice(notice).whenComplete((done, failure) -> saved(notice, failure == null));
		}
	}

	private void saved(String notice, boolean hasSucceeded) {
		this.isSaving = false;
		if (!hasSucceeded) {
			// The poller's timer tries again
			this.isChanged = true;
			return;
		}
		this.mayBeStored = !notice.isEmpty();
		if (this.isChanged) {
			changed();
		}
	}

}
