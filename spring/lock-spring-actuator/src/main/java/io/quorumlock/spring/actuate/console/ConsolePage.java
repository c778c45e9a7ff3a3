package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.election.Leader;
import io.quorumlock.status.HeldLock;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Renders the console as HTML. The page is complete without JavaScript. The script only
 * refreshes it and makes the buttons work.
 */
final class ConsolePage {

	private static final int MAX_LOCKS = 200;

	private static final int MAX_EVENTS = 10;

	/**
	 * Above this number, the summary gives no exact count of lost leases, because
	 * instances tell each other only of their latest losses.
	 */
	private static final int MAX_LOSSES = 50;

	/** The summary names at most this many leaders or roles. */
	private static final int MAX_NAMES = 3;

	private static final int COLORS = 6;

	/**
	 * The shortest period that the timeline of a role covers, even if all known terms
	 * began just now.
	 */
	private static final Duration SHORTEST_HISTORY = Duration.ofMinutes(1);

	private final ConsoleOverview overview;

	private final JobTable jobs;

	/** Is {@code null} if the application has built its lock manager itself. */
	private final @Nullable InstanceTable running;

	private final ConsoleLinks links;

	private final DateTimeFormatter clock = DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

	/**
	 * All instances that the page mentions. An instance's position in this list gives its
	 * color.
	 */
	private final List<String> instances;

	private final Predicate<LockName> isOfJob;

	ConsolePage(ConsoleOverview overview, JobTable jobs, @Nullable InstanceTable running, ConsoleLinks links,
			Predicate<LockName> isOfJob) {
		this.jobs = jobs;
		this.running = running;
		this.isOfJob = isOfJob;
		this.overview = overview;
		this.links = links;
		Stream<String> holders = overview.locks()
			.locks()
			.stream()
			.flatMap((lock) -> Stream.concat(lock.holders().stream(), lock.waiting().stream()))
			.map(HolderOrWaiter::instanceId);
		Stream<String> candidates = overview.roles()
			.stream()
			.flatMap((role) -> Stream.concat(Stream.ofNullable(role.leader()).map(Leader::instanceId),
					role.candidates().stream()));
		Stream<String> recorded = Stream.of(overview.terms(), overview.losses(), overview.waits(), overview.holds())
			.flatMap(List::stream)
			.map(HistoryEvent::instance);
		Stream<String> registered = (running != null) ? running.ids() : Stream.empty();
		this.instances = Stream
			.of(holders, candidates, recorded, registered, jobs.instances(), Stream.of(overview.instance()))
			.flatMap(Function.identity())
			.distinct()
			.sorted()
			.toList();
	}

	String html() {
		return """
				<!DOCTYPE html>
				<html lang="en">
				<head>
				<meta charset="utf-8">
				<meta name="viewport" content="width=device-width, initial-scale=1">
				<title>Locks of %1$s</title>
				<link rel="icon" href="%2$s/icon.svg" type="image/svg+xml">
				<link rel="stylesheet" href="%2$s/console.css">
				<script type="module" src="%2$s/console.js"></script>
				<noscript><meta http-equiv="refresh" content="5"></noscript>
				</head>
				<body>
				<main id="lock-console">
				<header id="lock-heading"><h1>Locks of %1$s</h1>
				<p>As seen by the instance %3$s at <time datetime="%4$s">%5$s</time></p></header>
				%6$s
				</main>
				</body>
				</html>
				""".formatted(Html.escape(this.overview.namespace()), this.links.files(),
				badge(this.overview.instance()), this.overview.at(), this.clock.format(this.overview.at()),
				String.join(
						"\n", summary(), this.overview.store().html(), (this.running != null)
								? this.running.html(this::badge, this.overview.store().hasSeveralNodes()) : "",
						roles(), this.jobs.html(this::badge), locks(), waits(), losses()));
	}

	private String summary() {
		int losses = this.overview.losses().size();
		return "<dl id=\"lock-summary\">" + this.overview.store().tile() + locksTile() + leadersTile()
				+ Html.tile((losses == 0) ? "good" : "bad", "Lost locks",
						(losses == 0) ? "None" : (losses > MAX_LOSSES) ? "More than " + MAX_LOSSES : "" + losses,
						"in the last hour" + scope())
				+ this.jobs.tile() + "</dl>";
	}

	/**
	 * Says whose waits and losses the page shows, unless it shows those of all instances.
	 */
	private String scope() {
		return this.overview.isHistoryLocal() ? ", on " + Html.escape(this.overview.instance()) + " only" : "";
	}

	private String locksTile() {
		int held = granted().size();
		if (!isComplete()) {
			return Html.tile("", "Locks", (held > 0) ? "At least " + held + " held" : "Unknown",
					"the store has not answered in full");
		}
		long waiting = this.overview.locks()
			.locks()
			.stream()
			.filter((lock) -> !lock.waiting().isEmpty() && !this.isOfJob.test(lock.lock()))
			.count();
		return Html.tile("", "Locks", held + " held",
				(waiting == 0) ? "nobody waits" : "callers wait for " + Html.count(waiting, "lock"));
	}

	private String leadersTile() {
		List<ConsoleOverview.Role> roles = this.overview.roles();
		if (roles.isEmpty()) {
			return "";
		}
		List<String> leaderless = roles.stream()
			.filter((role) -> role.leader() == null)
			.map(ConsoleOverview.Role::name)
			.toList();
		if (!leaderless.isEmpty()) {
			return Html.tile("bad", "Leaders", isComplete() ? "No leader" : "Unknown",
					"for " + names(leaderless, "role"));
		}
		List<String> leaders = roles.stream()
			.flatMap((role) -> Stream.ofNullable(role.leader()))
			.map(Leader::instanceId)
			.distinct()
			.toList();
		boolean isOne = leaders.size() == 1;
		return Html.tile("good", isOne ? "Leader" : "Leaders", names(leaders, "instance"),
				(isOne ? "leads " : "lead ") + names(roles.stream().map(ConsoleOverview.Role::name).toList(), "role"));
	}

	/** Lists a few names, or counts many. */
	private static String names(List<String> names, String noun) {
		return (names.size() > MAX_NAMES) ? Html.count(names.size(), noun)
				: names.stream().map(Html::name).collect(Collectors.joining(", "));
	}

	private int needed() {
		return this.overview.store().health().needed();
	}

	/**
	 * Returns the locks that a quorum has granted. A lock that fewer nodes have granted
	 * is not held yet.
	 */
	private List<HeldLock> granted() {
		return this.overview.locks().locks().stream().filter((lock) -> lock.nodes() >= needed()).toList();
	}

	private boolean isComplete() {
		return this.overview.locks().complete();
	}

	private String roles() {
		if (this.overview.roles().isEmpty()) {
			return "";
		}
		Instant latest = this.overview.at().minus(SHORTEST_HISTORY);
		Instant begin = this.overview.terms()
			.stream()
			.map(HistoryEvent::at)
			.min(Comparator.naturalOrder())
			.filter((at) -> at.isBefore(latest))
			.orElse(latest);
		return Html.section("roles", "Leaders",
				Html.table(
						List.of("Role", "Leader", "Other candidates", "Leaders since " + this.clock.format(begin), ""),
						this.overview.roles().stream().map((role) -> row(role, begin)), ""));
	}

	private Html.Row row(ConsoleOverview.Role role, Instant begin) {
		Leader leader = role.leader();
		String next = role.candidates()
			.stream()
			.filter((candidate) -> leader == null || !candidate.equals(leader.instanceId()))
			.map(this::badge)
			.collect(Collectors.joining(" "));
		return Html.row("data-role=\"" + Html.escape(role.name()) + '"', Html.name(role.name()),
				(leader != null) ? badge(leader.instanceId()) + " for " + since(leader.since())
						: Html.state("bad", isComplete() ? "none" : "unknown"),
				next, history(role, begin), stepDown(role));
	}

	private String history(ConsoleOverview.Role role, Instant begin) {
		Leader leader = role.leader();
		List<HistoryEvent> terms = Stream
			.concat(this.overview.terms().stream().filter((term) -> term.subject().equals(role.name())),
					Stream.ofNullable(leader)
						.map((led) -> HistoryEvent.term(role.name(), led.instanceId(), led.term())))
			.distinct()
			.sorted(Comparator.comparing(HistoryEvent::at))
			.toList();
		Timeline timeline = new Timeline(begin, this.overview.at());
		for (int i = 0; i < terms.size(); i++) {
			HistoryEvent term = terms.get(i);
			boolean last = i + 1 == terms.size();
			// The store does not record when the last leader died, so its bar extends to
			// the present
			timeline.add(term.instance(), color(term.instance()) + ((last && leader == null) ? " former" : ""),
					term.at(), last ? this.overview.at() : terms.get(i + 1).at());
		}
		return timeline.html();
	}

	private String stepDown(ConsoleOverview.Role role) {
		Leader leader = role.leader();
		if (leader == null || this.links.stepDown() == null) {
			return "";
		}
		return Html.button("Step down", role.name(), this.links.stepDown() + "/" + role.name(),
				"Let another instance lead " + role.name() + " instead of " + leader.instanceId() + "?",
				"data-arg-action=\"stepDown\" data-arg-expected-term=\"" + leader.term() + '"');
	}

	private String locks() {
		List<HeldLock> locks = this.overview.locks().locks();
		return Html.section("locks", "Locks that are held",
				Html.table(List.of("Lock", "Holder", "Requested", "Waiting", ""),
						locks.stream().limit(MAX_LOCKS).map(this::row),
						isComplete() ? "No lock is held now." : "Unknown, because the store has not answered.")
						+ Html.more(locks.size() - MAX_LOCKS));
	}

	private Html.Row row(HeldLock lock) {
		String name = HistoryEvent.shortened(lock.lock().toString());
		String global = (lock.lock().scope() == LockScope.GLOBAL) ? " <small>global</small>" : "";
		String missing = (lock.nodes() < needed() && this.overview.store().hasSeveralNodes())
				? " <small>has " + lock.nodes() + " of the " + needed() + " votes that it needs</small>" : "";
		String waiting = lock.waiting()
			.stream()
			.map((each) -> "<div>" + badge(each.instanceId())
					+ (this.isOfJob.test(lock.lock()) ? " stands by" : " for " + since(each.askedAt())) + "</div>")
			.collect(Collectors.joining());
		String shared = lock.readers().isEmpty() ? "" : " <small>shared</small>";
		String holders = lock.holders()
			.stream()
			.map((holder) -> badge(holder.instanceId()))
			.collect(Collectors.joining(" "));
		String buttons = lock.holders()
			.stream()
			.map((holder) -> release(lock, holder, name))
			.collect(Collectors.joining(" "));
		return Html.row("data-lock=\"" + Html.escape(name) + '"', Html.name(name) + global + shared + missing, holders,
				since(lock.askedAt()) + " ago", waiting, buttons.strip());
	}

	private String release(HeldLock held, HolderOrWaiter holder, String name) {
		if (this.links.release() == null) {
			return "";
		}
		LockName lock = held.lock();
		String key = lock.keys().isEmpty() ? "" : " data-arg-key=\"" + Html.escape(lock.keys().get(0)) + '"';
		String instance = holder.instanceId();
		boolean shared = !held.readers().isEmpty();
		String question = """
				Take the lock %1$s away from %2$s?

				This does not stop %3$s on %2$s. Another caller can get the lock at once, so that both run at the \
				same time and may overwrite each other's data. You cannot undo this.

				If that code is in a fenced transaction, the transaction still blocks the lock until it ends.

				Continue only if %2$s hangs while it holds the lock.""".formatted(name, instance,
				shared ? "the readers that share the lock" : "the code that holds the lock");
		return Html.button(shared ? "Take away from " + Html.name(instance) : "Take away", name,
				this.links.release() + "/" + lock.name(), question, "class=\"danger\" data-arg-token=\""
						+ holder.token() + "\" data-arg-scope=\"" + lock.scope() + '"' + key);
	}

	private String waits() {
		HolderTimeline holders = new HolderTimeline(this.overview.at(), this.overview.holds(), granted());
		Set<String> shown = new HashSet<>();
		return Html.section("waits", "Longest waits of the last ten minutes" + scope(),
				Html.table(List.of("Lock", "Waited", "By", "Held in the last 30 seconds by"), this.overview.waits()
					.stream()
					.filter((event) -> shown.add(event.subject()))
					.limit(MAX_EVENTS)
					.map((event) -> Html.row("", Html.name(event.subject()), DurationFormat.text(event.duration()),
							badge(event.instance()) + " at " + this.clock.format(event.at()),
							holders.html(event.subject(), this::color))),
						"Nobody had to wait."));
	}

	private String losses() {
		return Html
			.section("losses", "Locks that were lost in the last hour" + scope(),
					Html.table(List.of("Lock", "Instance", "At", "Why"),
							this.overview.losses()
								.stream()
								.limit(MAX_EVENTS)
								.map((event) -> Html.row("", Html.name(event.subject()), badge(event.instance()),
										this.clock.format(event.at()), Html.escape(event.detail()))),
							"No lock was lost."));
	}

	private String badge(String instance) {
		return Html.name("instance " + color(instance), instance);
	}

	private String color(String instance) {
		return "color-" + Math.max(0, this.instances.indexOf(instance)) % COLORS;
	}

	private String since(Instant time) {
		// Another instance's clock may be ahead. A negative duration is shown as zero
		return DurationFormat.text(Duration.between(time, this.overview.at()));
	}

}
