package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Note}.
 */
class NoteTests {

	@ParameterizedTest
	@EnumSource
	void whatIsToldIsRead(Note.Kind kind) {
		Note note = new Note(kind, "shop-1", Instant.ofEpochMilli(1), Duration.ofMillis(2), "orders/a b", "why");
		assertThat(Note.read(note.text())).isEqualTo(note);
		// What version 0.2 sends and reads
		assertThat(note.text()).isEqualTo(kind + "\tshop-1\t1\t2\torders/a b\twhy");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "tell", "HELD", "HELD\ta\tx\t1\tl\t", "OTHER\ta\t1\t1\tl\t", "HELD\ta\t1\t1\tl" })
	void otherTextIsNone(String text) {
		assertThat(Note.read(text)).isNull();
	}

	@Test
	void longKeyIsCut() {
		Note note = new Note(Note.Kind.HELD, "a", Instant.EPOCH, Duration.ZERO, "k".repeat(1000), "");
		assertThat(note.subject()).hasSize(121).endsWith("…");
	}

}
