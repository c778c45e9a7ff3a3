package io.quorumlock.quorum.command;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.quorumlock.node.Mailbox;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link Mailbox} while a command may be waiting for this instance, and keeps
 * the notice of this instance alive.
 * <p>
 * It reads every six seconds and renews the notice with every sixth read. Together that
 * is less than one request in five seconds, whatever the number of roles and locks. An
 * instance reads only while it leads a role, or accepts forced releases and has held a
 * lock for five seconds. Only a changed notice and the question of an operator do not
 * wait for the timer. Only the engine thread uses this class.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class MailboxPoller {

	private static final Duration INTERVAL = Duration.ofSeconds(6);

	/** How long a lock has to be held before its instance looks for forced releases. */
	private static final Duration LONG_HOLD = Duration.ofSeconds(5);

	/** How long an operator's question waits for the notices. */
	private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(2);

	private final Mailbox mailbox;

	private final EngineThread thread;

	private final LeaseGroups groups;

	private final NoticeWriter writer;

	/** The receivers of the commands, by the words of their kinds. */
	private final Map<String, BiConsumer<String, Duration>> receivers = new HashMap<>();

	private Consumer<List<Mailbox.Notice>> noticeReceiver = (notices) -> {
	};

	/** The ids of the commands in the last read, which have been passed on. */
	private Set<String> known = Set.of();

	/** The read that is under way, if any. */
	private @Nullable CompletableFuture<Boolean> reading;

	private boolean readsNotices;

	private boolean isStarted;

	MailboxPoller(Mailbox mailbox, EngineThread thread, LeaseGroups groups) {
		this.mailbox = mailbox;
		this.thread = thread;
		this.groups = groups;
		this.writer = new NoticeWriter(mailbox, thread);
	}

	/** Returns the writer of this instance's notice. */
	public NoticeWriter writer() {
		return this.writer;
	}

	void accept(CommandKind kind, BiConsumer<String, Duration> receiver) {
		this.receivers.put(kind.word(), receiver);
		this.mailbox.advertise(Set.copyOf(this.receivers.keySet()));
		if (this.mailbox.isPolled()) {
			// A session that is already open still names the former kinds
			this.groups.renew(0);
		}
		if (!this.isStarted) {
			this.isStarted = true;
			this.thread.schedule(INTERVAL.toNanos(), this::tick);
		}
	}

	/** Sets the receiver of the notices, which gets all of them after each read. */
	public void onNotices(Consumer<List<Mailbox.Notice>> receiver) {
		this.noticeReceiver = receiver;
	}

	/**
	 * Reads the mailbox now, provided that this instance polls.
	 * @return a stage that completes when the mail has been passed on. Its result is
	 * {@code false} if the store has not answered in time
	 */
	public CompletionStage<Boolean> refresh() {
		if (!this.mailbox.isPolled()) {
			return CompletableFuture.completedStage(true);
		}
		CompletableFuture<Boolean> done = new CompletableFuture<>();
		Timers.Timer timeout = this.thread.schedule(REFRESH_TIMEOUT.toNanos(), () -> done.complete(false));
		read(true).thenAccept((hasRead) -> {
			timeout.cancel();
			done.complete(hasRead);
		});
		return done;
	}

	private void tick() {
		this.thread.schedule(INTERVAL.toNanos(), this::tick);
		boolean polls = this.mailbox.isPolled();
		boolean leads = polls && holds(CallerLease::isOfRole);
		boolean expectsCommands = leads || (polls && this.receivers.containsKey(CommandKind.FORCE.word())
				&& holds((lease) -> lease.held().compareTo(LONG_HOLD) >= 0));
		if (expectsCommands) {
			read(leads);
		}
		this.writer.saveIfDue();
	}

	private boolean holds(Predicate<CallerLease> condition) {
		return this.groups.leases()
			.anyMatch((lease) -> lease.callers().stream().anyMatch(condition.and(CallerLease::isHeld)));
	}

	/** Starts a read unless one is under way, so that none pile up for a slow store. */
	private CompletionStage<Boolean> read(boolean withNotices) {
		if (this.reading != null) {
			return (this.readsNotices || !withNotices) ? this.reading : this.reading.thenCompose((ended) -> read(true));
		}
		this.readsNotices = withNotices;
		CompletableFuture<Boolean> done = new CompletableFuture<>();
		this.reading = done;
		this.mailbox.read(withNotices).whenComplete((mail, failure) -> this.thread.timers().later(() -> {
			this.reading = null;
			if (failure == null) {
				passOn(mail, withNotices);
			}
			done.complete(failure == null);
		}));
		return done;
	}

	/** Passes on the notices first, because a command may name a new candidate. */
	private void passOn(Mailbox.Mail mail, boolean withNotices) {
		if (withNotices) {
			this.noticeReceiver.accept(mail.notices());
		}
		Set<String> before = this.known;
		this.known = mail.commands().stream().map(Mailbox.Command::id).collect(Collectors.toSet());
		for (Mailbox.Command command : mail.commands()) {
			String[] kindAndText = command.text().split(" ", 2);
			BiConsumer<String, Duration> receiver = this.receivers.get(kindAndText[0]);
			if (receiver != null && kindAndText.length == 2 && !before.contains(command.id())) {
				receiver.accept(kindAndText[1], command.age());
			}
		}
	}

}
