package io.quorumlock.etcd.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;

import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How many keys etcd has to count for the ranges that {@link RangeEstimator} chooses. */
class RangeEstimatorTests {

	private static final int KEYS = 100_000;

	private static final int PAGE = 200;

	private final NavigableSet<String> keys = new TreeSet<>(List.of("n/global", "nshop/accounts/7"));

	private final RangeEstimator ends = new RangeEstimator();

	private long counted;

	@Test
	void numberedKeys() {
		check((i) -> "nshop/orders/" + i);
	}

	@Test
	void randomKeys() {
		Random random = new Random(Cases.seed());
		check((i) -> "nshop/orders/" + new UUID(random.nextLong(), random.nextLong()));
	}

	private void check(IntFunction<String> key) {
		for (int i = 0; i < KEYS; i++) {
			this.keys.add(key.apply(i));
		}
		List<String> page = page("");
		while (!page.isEmpty()) {
			page = page(page.get(PAGE - 1));
		}
		assertThat(this.counted / KEYS).as("how often a pass counts each key, which is 250 without guesses")
			.isLessThan(50);
		this.counted = 0;
		page("");
		assertThat(this.counted).as("the first page, a minute later").isLessThan(KEYS / 10);
	}

	/** Returns the keys of a page, or none if it is the last one. */
	private List<String> page(String after) {
		List<String> tries = new ArrayList<>(this.ends.of("n", after));
		tries.add("o");
		for (String end : tries) {
			NavigableSet<String> range = this.keys.subSet(after, false, end, false);
			int size = range.size();
			this.counted += size;
			if (size > PAGE) {
				List<String> page = range.stream().limit(PAGE).toList();
				this.ends.note("n", after, page);
				return page;
			}
		}
		return List.of();
	}

}
