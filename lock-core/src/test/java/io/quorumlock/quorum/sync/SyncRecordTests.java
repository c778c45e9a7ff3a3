package io.quorumlock.quorum.sync;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

import io.quorumlock.quorum.sync.SyncMark.Member;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The stored form of a {@link SyncRecord}. */
class SyncRecordTests {

	private static final String CHARACTERS = "a1 @,-+%:[]\n\u00e9";

	private final SplittableRandom random = new SplittableRandom(Cases.seed());

	@Test
	void firstFormatStaysReadable() {
		assertThat(SyncRecord.read("1 7 2 set 11,13 11@a%3A6379 12@b 0@c")).isEqualTo(new SyncRecord(
				new SyncMark(7, 2, false, List.of(new Member("a:6379", 11), new Member("b", 12), new Member("c", 0))),
				List.of(11L, 13L)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "2 7 1 set - 11@a", "1 7 2 set - 11@a", "1 0 1 set - 11@a", "1 7 1 set - 11@%",
			"1 7 1 set" })
	void damagedOrNewerRecordCountsAsMissing(String text) {
		assertThat(SyncRecord.read(text)).isEqualTo(SyncRecord.NONE);
	}

	@Test
	void anyRecordIsReadAsWrittenAndNoChangeGoesUnnoticed() {
		for (int i = 0; i < Cases.count(500, 50_000); i++) {
			SyncRecord written = anyRecord();
			assertThat(SyncRecord.read(written.text())).as("seed %d", Cases.seed()).isEqualTo(written);
			int at = this.random.nextInt(written.text().length());
			String changed = new StringBuilder(written.text()).replace(at, at + 1, anyText()).toString();
			assertThat(SyncRecord.read(changed).text()).as("seed %d", Cases.seed())
				.isIn(changed, SyncRecord.NONE.text());
		}
	}

	private SyncRecord anyRecord() {
		List<Member> members = numbers().stream().map((number) -> new Member(anyText(), number)).toList();
		return new SyncRecord(members.isEmpty() ? SyncMark.NONE : new SyncMark(this.random.nextInt(1, 1000),
				1 + this.random.nextInt(members.size()), this.random.nextBoolean(), members), numbers());
	}

	private List<Long> numbers() {
		return this.random.longs(this.random.nextInt(6), 0, 1L << 53).boxed().toList();
	}

	private String anyText() {
		return this.random.ints(this.random.nextInt(4), 0, CHARACTERS.length())
			.mapToObj((at) -> CHARACTERS.substring(at, at + 1))
			.collect(Collectors.joining());
	}

}
