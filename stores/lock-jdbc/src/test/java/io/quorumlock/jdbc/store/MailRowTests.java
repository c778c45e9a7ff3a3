package io.quorumlock.jdbc.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MailRowTests {

	private static final Duration LIFETIME = Duration.ofSeconds(30);

	@Test
	void textsSurviveInAnyOrderAndBesideTheRowsOfALongerFormerText() {
		Random random = new Random(1);
		for (int i = 0; i < 500; i++) {
			String text = text(random);
			Map<String, MailRow> table = new HashMap<>();
			Stream.of(text(random), text)
				.flatMap((each) -> MailRow.split("key", "shop-1", each, LIFETIME).stream())
				.forEach((row) -> table.put(row.id(), row));
			List<MailRow> rows = new ArrayList<>(table.values());
			Collections.shuffle(rows, random);
			assertThat(rows).allMatch((row) -> row.part().matches("\\p{Graph}{1,255}"));
			assertThat(MailRow.join(rows)).containsExactly(new MailRow.Text("key", "shop-1", text, LIFETIME));
		}
	}

	@Test
	void incompleteAndDamagedTextsAreLeftOut() {
		List<MailRow> rows = MailRow.split("key", "shop-1", "x".repeat(600), LIFETIME);
		assertThat(MailRow.join(List.of(rows.get(0), rows.get(2)))).isEmpty();
		assertThat(MailRow.join(rows.subList(1, 3))).isEmpty();
		assertThat(MailRow.join(List.of(new MailRow("key:0", "shop-1", "100%", 1, 1)))).isEmpty();
		assertThat(MailRow.join(List.of(new MailRow("key:0", "shop-1", "x", Long.MAX_VALUE, 1)))).isEmpty();
	}

	@Test
	void markIsReplacedAndCountsOnlyInItsNamespace() {
		String first = PollingMark.addTo("replies", PollingMark.of("shop", Set.of()));
		String second = PollingMark.addTo(first, PollingMark.of("shop", Set.of("run", "end")));
		assertThat(second).isEqualTo("replies polls:1:" + MailRow.digest("shop") + ":end,run");
		assertThat(PollingMark.kinds(first, "shop")).isNotNull().doesNotContain("end");
		assertThat(PollingMark.kinds(second, "shop")).containsOnly("end", "run");
		assertThat(PollingMark.kinds(second, "bank")).isNull();
		assertThat(PollingMark.kinds("replies", "shop")).isNull();
	}

	private static String text(Random random) {
		List<String> pieces = List.of("a", " ", "%", "+", ":", "'", "\\", "\0", "\n", "é", "東", "🔒");
		return random.ints(1 + random.nextInt(700), 0, pieces.size())
			.mapToObj(pieces::get)
			.collect(Collectors.joining());
	}

}
