package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.election.Leader;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredInstance;
import io.quorumlock.spring.actuate.NodeSyncDescriptor;
import io.quorumlock.status.HeldLock;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.status.NodeSyncStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConsolePage}, without nodes.
 */
class ConsolePageTests {

	private static final PeerNodeSet NODES = PeerNodeSet.read("any", "1 2 a1@x b2@y");

	private static final Instant NOW = Instant.parse("2026-12-22T03:00:00Z");

	private static final Pattern BAR = Pattern
		.compile("<svg x=\"([\\d.]+)%\" width=\"([\\d.]+)%\" class=\"([a-z0-9 -]+)\">");

	private final List<HistoryEvent> waits = new ArrayList<>();

	private final List<HistoryEvent> holds = new ArrayList<>();

	private final List<HistoryEvent> losses = new ArrayList<>();

	private final List<HistoryEvent> terms = new ArrayList<>();

	private final List<HeldLock> locks = new ArrayList<>();

	private final List<ConsoleOverview.Role> roles = new ArrayList<>();

	private boolean complete = true;

	private boolean isHistoryLocal;

	private QuorumHealth health = new QuorumHealth(2,
			List.of(new NodeHealth("one", true, true, Duration.ofMillis(1), "CLOSED", ""),
					new NodeHealth("two", true, false, Duration.ofMillis(1), "CLOSED", ""),
					new NodeHealth("three", false, false, null, "OPEN", "connection refused")));

	private InstanceTable instances = new InstanceTable(List.of(), Set.of(), null);

	@Test
	void lossesAndWaitsOfOneInstanceDoNotPassForThoseOfAll() {
		assertThat(text()).contains("Lost locks None in the last hour ").doesNotContain("on a only");
		this.isHistoryLocal = true;
		assertThat(text()).contains("Lost locks None in the last hour, on a only", "ten minutes, on a only",
				"lost in the last hour, on a only");
	}

	@Test
	void lostLeaseEndsWhenTheNextOneBegins() {
		this.waits.add(event(HistoryEvent.Kind.WAITED, "a", 10, 1, ""));
		this.holds.add(event(HistoryEvent.Kind.HELD, "a", 24, 15, HistoryEvent.UNTIL_THE_NEXT));
		this.holds.add(event(HistoryEvent.Kind.HELD, "b", 15, 3, ""));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group)).containsExactly(
				"<svg x=\"20.00%\" width=\"30.00%\" class=\"color-0\">",
				"<svg x=\"50.00%\" width=\"10.00%\" class=\"color-1\">");
	}

	@Test
	void lostLeaseEndsWhenThePresentHolderAsked() {
		this.waits.add(event(HistoryEvent.Kind.WAITED, "a", 10, 1, ""));
		this.holds.add(event(HistoryEvent.Kind.HELD, "b", 18, 18, HistoryEvent.UNTIL_THE_NEXT));
		this.locks.add(held(LockName.of("orders"), "a", NOW.minusSeconds(12)));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group)).containsExactly(
				"<svg x=\"40.00%\" width=\"20.00%\" class=\"color-1\">",
				"<svg x=\"60.00%\" width=\"40.00%\" class=\"color-0\">");
	}

	@Test
	void presentHolderIsShownFromTheEndOfTheLastOne() {
		this.waits.add(event(HistoryEvent.Kind.WAITED, "a", 10, 1, ""));
		this.holds.add(event(HistoryEvent.Kind.HELD, "b", 18, 6, ""));
		// It has asked while the other one held the lock
		this.locks.add(held(LockName.of("orders"), "a", NOW.minusSeconds(15)));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group)).containsExactly(
				"<svg x=\"40.00%\" width=\"20.00%\" class=\"color-1\">",
				"<svg x=\"60.00%\" width=\"40.00%\" class=\"color-0\">");
	}

	@Test
	void longTermIsShownAndOneWithoutASuccessorIsFaded() {
		Instant since = NOW.minus(Duration.ofHours(3));
		Leader leader = new Leader("b", TimeUnit.SECONDS.toMicros(since.getEpochSecond()), since, false);
		this.roles.add(new ConsoleOverview.Role("reports", leader, List.of("a")));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group))
			.containsExactly("<svg x=\"0.00%\" width=\"100.00%\" class=\"color-1\">");
		this.roles.set(0, new ConsoleOverview.Role("reports", null, List.of("a")));
		this.terms.add(HistoryEvent.term("reports", "b", TimeUnit.SECONDS.toMicros(NOW.getEpochSecond() - 30)));
		assertThat(html()).contains("width=\"50.00%\" class=\"color-1 former\"", "<b>No leader</b>");
	}

	@Test
	void onlyTheLongestWaitForALockIsShown() {
		this.waits.add(event(HistoryEvent.Kind.WAITED, "a", 10, 9, ""));
		this.waits.add(event(HistoryEvent.Kind.WAITED, "b", 10, 8, ""));
		assertThat(html()).contains(">9 s</td>").doesNotContain(">8 s</td>");
	}

	@Test
	void instanceThatStandsByForAJobIsNoBlockedCaller() {
		this.locks.add(new HeldLock(LockName.of("nightly"), "a", new FencingToken(1), Duration.ofSeconds(20), 3,
				List.of(new HolderOrWaiter("b", 2))));
		assertThat(html()).contains("b</span> stands by", "nobody waits");
	}

	@Test
	void whatComesFromOutsideIsEscaped() {
		this.losses.add(new HistoryEvent(HistoryEvent.Kind.LOST, "<i>", NOW, Duration.ZERO, "orders/<b>", "\"&'"));
		assertThat(html()).contains("&lt;i&gt;", "orders/&lt;b&gt;", "&quot;&amp;&#39;").doesNotContain("<i>", "/<b>");
	}

	@Test
	void lackOfAQuorumIsSaidAndNothingElseIsClaimed() {
		assertThat(html()).contains("No lock is held now.");
		this.complete = false;
		assertThat(html()).contains("<b>1 of 3 nodes votes</b> <span>no lock can be acquired</span>", "<b>Unknown</b>")
			.doesNotContain("No lock is held")
			.containsSubsequence(">votes<", ">quarantined<", ">down<", "connection refused");
	}

	@ParameterizedTest
	@CsvSource({ "true, true, PostgreSQL is up", "true, false, PostgreSQL is not ready",
			"false, false, PostgreSQL is down" })
	void singleStoreIsNamedAndHasNoVotes(boolean up, boolean voting, String headline) {
		this.health = new QuorumHealth(1, List.of(new NodeHealth("db", up, voting, null, "CLOSED", "")));
		assertThat(text()).contains(headline).doesNotContainIgnoringCase("vote", "node", "quorum", "leader");
	}

	@Test
	void summaryNamesTheLeaders() {
		this.roles.add(new ConsoleOverview.Role("reports", new Leader("b", 1, NOW, false), List.of()));
		assertThat(text()).contains("Leader b leads reports");
		this.roles.add(new ConsoleOverview.Role("mail", new Leader("c", 1, NOW, false), List.of()));
		assertThat(text()).contains("Leaders b , c lead reports , mail");
		this.roles.add(new ConsoleOverview.Role("stock", null, List.of("a")));
		assertThat(text()).contains("Leaders No leader for stock");
	}

	@Test
	void runningInstancesComeFirstAndARestartedOneIsListedOnce() {
		this.instances = new InstanceTable(
				List.of(new RegisteredInstance("a", "0.5", Duration.ofSeconds(90), true, NODES),
						new RegisteredInstance("b", "0.4", Duration.ofSeconds(8), false, NODES),
						new RegisteredInstance("b", "0.5", Duration.ZERO, false, NODES),
						new RegisteredInstance("c", null, Duration.ofSeconds(3), false, NODES)),
				Set.of("b", "d"), null);
		assertThat(text()).contains("Last seen b 0.5 running 2 of x , y just now c unknown running 2 of x , y 3 s ago "
				+ "d unknown holds a lock or leads unknown "
				+ "a 0.5 silent probably stopped 2 of x , y 90 s ago all agree");
		this.instances = new InstanceTable(null, Set.of(), "No answer");
		assertThat(text()).contains("Instances Unknown, because the store has not answered or has refused",
				"no agreement No answer.");
	}

	@Test
	void nodeThatIsOnlyRefusedIsNotCalledDown() {
		this.health = new QuorumHealth(1, List.of(new NodeHealth("db", false, false, null, "CLOSED",
				"not connected (" + NodeProblem.LISTS_DIFFER + ")")));
		assertThat(text()).contains("PostgreSQL is not used", "db not used").doesNotContain("down");
	}

	@Test
	void onlyANodeThatAnswersIsInSync() {
		QuorumHealth three = new QuorumHealth(2,
				Stream.of("a", "b", "c")
					.map((name) -> new NodeHealth(name, !name.equals("c"), !name.equals("c"), null, "CLOSED", ""))
					.toList());
		NodeSyncStatus inSync = new NodeSyncStatus(true, "");
		Map<String, NodeSyncDescriptor> sync = NodeSyncDescriptor.of(three,
				Map.of("a", inSync, "b", new NodeSyncStatus(false, "waiting for <script>"), "c", inSync));
		assertThat(sync.get("c").inSync()).isFalse();
		assertThat(new StoreTable(three, Map.of(), sync).html()).containsOnlyOnce(">in sync<")
			.containsOnlyOnce(">not in sync<")
			.contains("waiting for")
			.doesNotContain("<script>");
	}

	@Test
	void instancesFromTheStoreStayText() {
		this.instances = new InstanceTable(
				List.of(new RegisteredInstance("\"><i>", "<u>", Duration.ZERO, false, NODES),
						new RegisteredInstance("<i>".repeat(20), null, Duration.ZERO, true, NODES)),
				Set.of("<s>"), "<u>");
		assertThat(html()).contains("&quot;&gt;&lt;i&gt;", "&lt;u&gt;", "&lt;s&gt;")
			.doesNotContain("<i>", "<u>", "<s>");
	}

	@Test
	void takingALockAwayIsMarkedAndExplained() {
		this.locks.add(held(LockName.of("orders"), "b", NOW));
		assertThat(html()).containsSubsequence("<button", "Take the lock orders away from b?", "does not stop",
				"overwrite each other", "class=\"danger\"", ">Take away<");
	}

	@Test
	void longNameMayBeBrokenOnlyBetweenItsWords() {
		assertThat(Html.name("billing.sendInvoices/eu-west&co"))
			.contains(">billing.<wbr>send<wbr>Invoices/<wbr>eu-<wbr>west&amp;co<");
		assertThat(Html.words("java.lang.IllegalStateException: <no> re-run"))
			.isEqualTo("java.<wbr>lang.<wbr>Illegal<wbr>State<wbr>Exception: &lt;no&gt; re-run");
	}

	private static HeldLock held(LockName lock, String holder, Instant askedAt) {
		return new HeldLock(lock, holder, new FencingToken(TimeUnit.SECONDS.toMicros(askedAt.getEpochSecond())),
				Duration.ofSeconds(20), 3, List.of());
	}

	private static HistoryEvent event(HistoryEvent.Kind kind, String instance, int secondsAgo, int seconds,
			String detail) {
		return new HistoryEvent(kind, instance, NOW.minusSeconds(secondsAgo), Duration.ofSeconds(seconds), "orders",
				detail);
	}

	private String text() {
		return html().replaceAll("(<[^>]*>|\\s)+", " ");
	}

	private String html() {
		return new ConsolePage(
				new ConsoleOverview("a", "shop", NOW, new StoreTable(this.health, Map.of("db", "PostgreSQL"), Map.of()),
						new HeldLocks(this.locks, this.complete), this.roles, this.waits, this.holds, this.losses,
						this.terms, this.isHistoryLocal),
				new JobTable(List.of(), NOW, null), this.instances, new ConsoleLinks("console", "locks", null, null),
				(lock) -> lock.name().equals("nightly"))
			.html();
	}

}
