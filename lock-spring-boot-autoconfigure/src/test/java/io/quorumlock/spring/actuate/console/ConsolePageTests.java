package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.quorumlock.Claim;
import io.quorumlock.FencingToken;
import io.quorumlock.HeldLock;
import io.quorumlock.HeldLocks;
import io.quorumlock.LockName;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.election.Leader;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConsolePage}, without nodes.
 */
class ConsolePageTests {

	private static final Instant NOW = Instant.parse("2026-12-22T03:00:00Z");

	private static final Pattern BAR = Pattern
		.compile("<svg x=\"([\\d.]+)%\" width=\"([\\d.]+)%\" class=\"([a-z0-9 -]+)\">");

	private final List<Note> waits = new ArrayList<>();

	private final List<Note> holds = new ArrayList<>();

	private final List<Note> losses = new ArrayList<>();

	private final List<Note> terms = new ArrayList<>();

	private final List<HeldLock> locks = new ArrayList<>();

	private final List<Overview.Role> roles = new ArrayList<>();

	private boolean complete = true;

	@Test
	void lostLeaseEndsWhenTheNextOneBegins() {
		this.waits.add(note(Note.Kind.WAITED, "a", 10, 1, ""));
		this.holds.add(note(Note.Kind.HELD, "a", 24, 15, Note.UNTIL_THE_NEXT));
		this.holds.add(note(Note.Kind.HELD, "b", 15, 3, ""));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group)).containsExactly(
				"<svg x=\"20.00%\" width=\"30.00%\" class=\"color-0\">",
				"<svg x=\"50.00%\" width=\"10.00%\" class=\"color-1\">");
	}

	@Test
	void lostLeaseEndsWhenThePresentHolderAsked() {
		this.waits.add(note(Note.Kind.WAITED, "a", 10, 1, ""));
		this.holds.add(note(Note.Kind.HELD, "b", 18, 18, Note.UNTIL_THE_NEXT));
		this.locks.add(held(LockName.of("orders"), "a", NOW.minusSeconds(12)));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group)).containsExactly(
				"<svg x=\"40.00%\" width=\"20.00%\" class=\"color-1\">",
				"<svg x=\"60.00%\" width=\"40.00%\" class=\"color-0\">");
	}

	@Test
	void presentHolderIsShownFromTheEndOfTheLastOne() {
		this.waits.add(note(Note.Kind.WAITED, "a", 10, 1, ""));
		this.holds.add(note(Note.Kind.HELD, "b", 18, 6, ""));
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
		this.roles.add(new Overview.Role("reports", leader, List.of("a")));
		assertThat(BAR.matcher(html()).results().map(MatchResult::group))
			.containsExactly("<svg x=\"0.00%\" width=\"100.00%\" class=\"color-1\">");
		this.roles.set(0, new Overview.Role("reports", null, List.of("a")));
		this.terms.add(Note.term("reports", "b", TimeUnit.SECONDS.toMicros(NOW.getEpochSecond() - 30)));
		assertThat(html()).contains("width=\"50.00%\" class=\"color-1 former\"", "0 of 1 led");
	}

	@Test
	void onlyTheLongestWaitForALockIsShown() {
		this.waits.add(note(Note.Kind.WAITED, "a", 10, 9, ""));
		this.waits.add(note(Note.Kind.WAITED, "b", 10, 8, ""));
		assertThat(html()).contains("<td>9 s</td>").doesNotContain("<td>8 s</td>");
	}

	@Test
	void instanceThatStandsByForAJobIsNoBlockedCaller() {
		this.locks.add(new HeldLock(LockName.of("nightly"), "a", new FencingToken(1), Duration.ofSeconds(20), 3,
				List.of(new Claim("b", 2))));
		assertThat(html()).contains("b</span> stands by", "nobody waits");
	}

	@Test
	void whatComesFromOutsideIsEscaped() {
		this.losses.add(new Note(Note.Kind.LOST, "<i>", NOW, Duration.ZERO, "orders/<b>", "\"&'"));
		assertThat(html()).contains("&lt;i&gt;", "orders/&lt;b&gt;", "&quot;&amp;&#39;").doesNotContain("<i>", "/<b>");
	}

	@Test
	void lackOfAQuorumIsSaidAndNothingElseIsClaimed() {
		assertThat(html()).contains("No lock is held now.");
		this.complete = false;
		assertThat(html()).contains("<b>1 of 3 vote</b> <span>no lock can be acquired</span>", "<b>0 or more held</b>")
			.doesNotContain("No lock is held")
			.containsSubsequence(">votes<", ">quarantined<", ">down<", "connection refused");
	}

	private static HeldLock held(LockName lock, String holder, Instant askedAt) {
		return new HeldLock(lock, holder, new FencingToken(TimeUnit.SECONDS.toMicros(askedAt.getEpochSecond())),
				Duration.ofSeconds(20), 3, List.of());
	}

	private static Note note(Note.Kind kind, String instance, int secondsAgo, int seconds, String detail) {
		return new Note(kind, instance, NOW.minusSeconds(secondsAgo), Duration.ofSeconds(seconds), "orders", detail);
	}

	private String html() {
		QuorumHealth health = new QuorumHealth(2,
				List.of(new NodeHealth("one", true, true, Duration.ofMillis(1), "CLOSED", ""),
						new NodeHealth("two", true, false, Duration.ofMillis(1), "CLOSED", ""),
						new NodeHealth("three", false, false, null, "OPEN", "connection refused")));
		return new ConsolePage(
				new Overview("a", "shop", NOW, health, new HeldLocks(this.locks, this.complete), this.roles, this.waits,
						this.holds, this.losses, this.terms, null, null),
				new JobTable(List.of(), NOW, null), "console", (lock) -> lock.name().equals("nightly"))
			.html();
	}

}
