package io.quorumlock.spring.schedule.stored;

import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The identity of the steps of an item. */
class ItemStepTests {

	/** This build calls {@code forEach} at the places {@code in} and {@code out}. */
	@ParameterizedTest(name = "{3}")
	@CsvSource(delimiter = '|', textBlock = """
			0.in.0  | 0.in.0  | true  | the same step
			1.out.0 | 0.in.0  | false | the next step
			0.out.0 | 0.in.0  | false | the first query no longer finds the item
			0.out.0 | 1.out.0 | true  | the same, after both steps
			1.in.1  | 0.in.0  | false | the next turn of a loop
			0.in.0  | 0.old.0 | true  | another build
			1.out.0 | 0.old.0 | false | the next step of another build
			""")
	void stepIsRecognized(String own, String saved, boolean matches, String what) {
		assertThat(ItemStep.Id.parse(own).matches(ItemStep.Id.parse(saved), Set.of("in", "out")::contains))
			.isEqualTo(matches);
	}

}
