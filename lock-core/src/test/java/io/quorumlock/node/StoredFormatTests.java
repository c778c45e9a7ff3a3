package io.quorumlock.node;

import java.util.SplittableRandom;

import io.quorumlock.testing.RandomText;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class StoredFormatTests {

	private static final int TEXTS = 10_000;

	private final SplittableRandom random = new SplittableRandom(Cases.seed());

	@Test
	void onlyHigherFormatsAreNewer() {
		RandomText texts = new RandomText(this.random);
		for (int i = 0; i < TEXTS; i++) {
			int known = number();
			int format = Math.max(2, number());
			String text = "v" + format + (this.random.nextBoolean() ? " " : "\t") + texts.next(50);
			assertThat(StoredFormat.newerThan(known, text).orElse(0))
				.as("Reader of format %s, text of %s", known, format)
				.isEqualTo((format > known) ? format : 0);
		}
	}

	@Test
	void textsWithoutNumberAreNotNewer() {
		RandomText texts = new RandomText(this.random);
		for (int i = 0; i < TEXTS; i++) {
			assertThat(StoredFormat.newerThan(1, texts.next(50))).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "v", "v ", "v2", "v2x ", "v02 ", "v1 ", "v0 ", "v-2 ", "v+2 ", "v\u0662 ", "V2 ",
			" v2 ", "2 ", "v2\n", "v9999999999 ", "vacant reports 2" })
	void othersAreNotNewer(String text) {
		assertThat(StoredFormat.newerThan(1, text)).isEmpty();
	}

	private int number() {
		return 1 + (this.random.nextInt(1_000_000_000 - 1) >> this.random.nextInt(30));
	}

}
