package io.quorumlock.log;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WarnOnce}.
 */
class WarnOnceTests {

	private final Queue<SubstituteLoggingEvent> events = new ConcurrentLinkedQueue<>();

	private final Logger logger = new EventRecordingLogger(new SubstituteLogger("test", this.events, false),
			this.events);

	private final WarnOnce warnOnce = new WarnOnce(this.logger, 2);

	@Test
	void warningWithoutASubjectIsLoggedOnce() {
		assertThat(this.warnOnce.hasWarned()).isFalse();
		this.warnOnce.atWarn().log("first");
		this.warnOnce.atWarn().log("second");
		assertThat(lines()).containsExactly("first");
		assertThat(this.warnOnce.hasWarned()).isTrue();
	}

	@Test
	void eachSubjectIsLoggedOnceUpToTheLimit() {
		List.of("a", "a", "b", "c", "b", "c").forEach((subject) -> this.warnOnce.about(subject).log(subject));
		assertThat(lines()).containsExactly("a", "b");
		assertThat(this.warnOnce.isFull()).isTrue();
		assertThat(this.warnOnce.hasWarned("c")).isFalse();
	}

	@Test
	void resetLetsAWarningBeLoggedAgain() {
		this.warnOnce.about("a").log("before");
		this.warnOnce.reset();
		this.warnOnce.about("a").log("after");
		assertThat(lines()).containsExactly("before", "after");
	}

	@Test
	void claimedSubjectIsLeftToTheCaller() {
		assertThat(this.warnOnce.claim("a")).isTrue();
		assertThat(this.warnOnce.claim("a")).isFalse();
		this.warnOnce.about("a").log("a");
		assertThat(lines()).isEmpty();
	}

	@Test
	void threadsThatMeetTheSameSubjectsLogEachOnce() {
		WarnOnce shared = new WarnOnce(this.logger);
		IntStream.range(0, 10_000).parallel().forEach((i) -> shared.about(i % 100).log("line " + i % 100));
		assertThat(lines()).hasSize(100).doesNotHaveDuplicates();
	}

	private List<String> lines() {
		assertThat(this.events).allMatch((event) -> event.getLevel() == Level.WARN);
		return this.events.stream().map(SubstituteLoggingEvent::getMessage).toList();
	}

}
