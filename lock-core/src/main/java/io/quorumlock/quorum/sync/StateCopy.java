package io.quorumlock.quorum.sync;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedState;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.time.EngineThread;

/**
 * One pass over the saved state, after which each source has what any of them had at its
 * beginning. The pass scans one source after the other. For each page, it reads the same
 * values from the other sources, and gives each source what it lacks.
 * <p>
 * Only one page is in memory. Only one node is asked at a time, so that the others stay
 * free to form a quorum. A page that fails is repeated until the pass is cancelled. If a
 * node refuses its copies, the pass first serves the other nodes, and then begins again.
 */
final class StateCopy {

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The longest pause after a page. A slow page mostly waits for the network. */
	private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private final SyncView view;

	private final String namespace;

	private final SyncRequester requester;

	private final EngineThread thread;

	private final SyncRules rules;

	private final SyncLog log;

	private final Runnable onDone;

	/** The present page as each source has it, beginning with the scanned source. */
	private final List<Answer.StatePage> pages = new ArrayList<>();

	/** The nodes that have refused a copy, for example because their memory is full. */
	private final Set<Integer> skipped = new HashSet<>();

	/** Whether the pass has begun again for the nodes that it had skipped. */
	private boolean isRepeated;

	/** How many sources have been scanned to their end. */
	private int scanned;

	private String cursor = Operation.ListHeld.BEGINNING;

	private long pageBegunAt;

	/** How long reading a page may take. The time grows if the store stays slow. */
	private long allowedNanos = FRESH_NANOS;

	private long copies;

	private boolean isCancelled;

	StateCopy(SyncView view, String namespace, SyncRequester requester, SyncRules rules, SyncLog log, Runnable onDone) {
		this.view = view;
		this.namespace = namespace;
		this.requester = requester;
		this.thread = requester.nodes().thread();
		this.rules = rules;
		this.log = log;
		this.onDone = onDone;
	}

	/** Returns the view with which the pass began. */
	SyncView view() {
		return this.view;
	}

	/** Returns how often the pass has written a value to a node. */
	long copies() {
		return this.copies;
	}

	boolean isDone() {
		return this.scanned == this.view.sources().size();
	}

	void cancel() {
		this.isCancelled = true;
	}

	/** Copies the present page, and then the following pages. */
	void run() {
		this.pages.clear();
		this.pageBegunAt = this.thread.nanos();
		ask(0, new SyncOperation.Scan(this.namespace, this.cursor), this::read);
	}

	private void read(Answer answer) {
		this.pages.add((Answer.StatePage) answer);
		List<String> ids = List.copyOf(this.pages.get(0).state().values().keySet());
		if (!ids.isEmpty() && this.pages.size() < this.view.sources().size()) {
			ask(this.pages.size(), new SyncOperation.Fetch(ids), this::read);
			return;
		}
		long took = this.thread.nanos() - this.pageBegunAt;
		boolean isFresh = this.rules.isFresh(took, this.allowedNanos);
		this.allowedNanos = Math.max(FRESH_NANOS, 2 * Math.min(took, this.allowedNanos));
		if (isFresh) {
			write(0, latestValues(ids));
		}
		else {
			run();
		}
	}

	private Map<String, Answer.Saved> latestValues(List<String> ids) {
		Map<String, Answer.Saved> latest = new LinkedHashMap<>();
		for (String id : ids) {
			latest.put(id,
					this.rules.latest(this.pages.stream()
						.map((page) -> page.state().values().get(id))
						.filter(Objects::nonNull)
						.toList()));
		}
		return latest;
	}

	private void write(int position, Map<String, Answer.Saved> latest) {
		if (position == this.view.sources().size()) {
			turnPage();
			return;
		}
		SavedState lacking = lackedBy(position, latest);
		if (lacking.isEmpty() || this.skipped.contains(nodeAt(position))) {
			write(position + 1, latest);
			return;
		}
		if (!this.requester.nodes().servers().acceptsCopies(nodeAt(position))) {
			withhold(position, latest);
			return;
		}
		long nodeMillis = latest.isEmpty() ? 0 : this.pages.get(position).nodeMillis();
		ask(position, new SyncOperation.Merge(lacking, nodeMillis), (done) -> {
			this.copies += lacking.values().size();
			write(position + 1, latest);
		});
	}

	/**
	 * Leaves out a node for which instances have different servers. A server that is in
	 * sync lacks only what a quorum of the others has, so the pass can go on without it.
	 */
	private void withhold(int position, Map<String, Answer.Saved> latest) {
		if (this.rules.isInSync(this.view.source(nodeAt(position)).orElseThrow(), this.view)) {
			write(position + 1, latest);
		}
		else {
			this.thread.schedule(RETRY_NANOS, this::run);
		}
	}

	private SavedState lackedBy(int position, Map<String, Answer.Saved> latest) {
		Map<String, Answer.Saved> values = new LinkedHashMap<>();
		latest.forEach((id, saved) -> {
			Answer.Saved own = this.pages.get(position).state().values().get(id);
			if (own == null || own.value().compareTo(saved.value()) < 0) {
				values.put(id, saved);
			}
		});
		if (position == 0) {
			return new SavedState(values, Map.of(), 0);
		}
		// The swept token of the last page includes the names that went during the scan
		SavedState source = this.pages.get(0).state();
		return new SavedState(values, source.highestTokens(), isLastPage() ? source.sweptToken() : 0);
	}

	private boolean isLastPage() {
		return this.pages.get(0).next().equals(Operation.ListHeld.BEGINNING);
	}

	private void turnPage() {
		this.cursor = this.pages.get(0).next();
		this.scanned += isLastPage() ? 1 : 0;
		if (isDone() && !this.skipped.isEmpty()) {
			this.skipped.clear();
			this.isRepeated = true;
			this.scanned = 0;
		}
		if (isDone()) {
			this.onDone.run();
		}
		else {
			// Leaves two thirds of the time to the locks
			long pause = 2 * (this.thread.nanos() - this.pageBegunAt);
			this.thread.schedule(Math.min(pause, LONGEST_PAUSE_NANOS), this::run);
		}
	}

	/** Returns a source, whose position counts from the scanned source. */
	private int nodeAt(int position) {
		return this.view.sources().get((this.scanned + position) % this.view.sources().size()).node();
	}

	private void ask(int position, SyncOperation operation, Consumer<Answer> next) {
		if (this.isCancelled) {
			return;
		}
		int node = nodeAt(position);
		this.requester.ask(node, operation, (answer) -> {
			if (answer instanceof Answer.Missing missing) {
				this.log.failed(this.view.names().get(node), missing);
				if (answer instanceof Answer.Failed && !this.isRepeated) {
					this.skipped.add(node);
				}
				this.thread.schedule(RETRY_NANOS, this::run);
			}
			else {
				next.accept(answer);
			}
		});
	}

}
