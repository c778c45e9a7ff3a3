package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HistoryEvent}.
 */
class HistoryEventTests {

	@ParameterizedTest
	@EnumSource
	void whatIsToldIsRead(HistoryEvent.Kind kind) {
		HistoryEvent event = new HistoryEvent(kind, "shop-1", Instant.ofEpochMilli(1), Duration.ofMillis(2),
				"orders/a b", "why");
		assertThat(HistoryEvent.read(event.text())).isEqualTo(event);
		// What version 0.2 sends and reads
		assertThat(event.text()).isEqualTo(kind + "\tshop-1\t1\t2\torders/a b\twhy");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "tell", "HELD", "HELD\ta\tx\t1\tl\t", "OTHER\ta\t1\t1\tl\t", "HELD\ta\t1\t1\tl" })
	void otherTextIsNone(String text) {
		assertThat(HistoryEvent.read(text)).isNull();
	}

	@Test
	void longKeyIsCut() {
		HistoryEvent event = new HistoryEvent(HistoryEvent.Kind.HELD, "a", Instant.EPOCH, Duration.ZERO,
				"k".repeat(1000), "");
		assertThat(event.subject()).hasSize(121).endsWith("…");
	}

}
