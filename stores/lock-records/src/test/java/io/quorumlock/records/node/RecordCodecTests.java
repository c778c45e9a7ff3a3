package io.quorumlock.records.node;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeDecision.Message;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Properties of the texts of records, and the stored format itself. */
class RecordCodecTests {

	private static final String[] PIECES = { "a", "Z", "0", " ", "+", "%", "%2", "#", "/", "\n", "\0", "ä", "日", "😀",
			"v2", "-" };

	private final long seed = Cases.seed();

	private final SplittableRandom random = new SplittableRandom(this.seed);

	@Test
	void namesAreReadAsTheyWereWritten() {
		for (int i = 0; i < 2000; i++) {
			StoredName name = anyName();
			String text = name.text(-1);
			assertThat(text).matches("[ -~]*");
			assertThat(RecordKeys.of(name.name()).getBytes(StandardCharsets.UTF_8).length).isLessThanOrEqualTo(1200);
			assertThat(StoredName.of(RecordKeys.of(name.name()), text)).as("seed %d", this.seed).isEqualTo(name);
		}
	}

	@Test
	void sessionsAndMessagesAreReadAsTheyWereWritten() {
		for (int i = 0; i < 200; i++) {
			StoredSession session = new StoredSession(new SessionRecord(text(9), text(9), number(), number(), number()),
					text(9), number());
			assertThat(StoredSession.of(session.text())).as("seed %d", this.seed).isEqualTo(session);
			List<Message> messages = some(30, () -> new Message(text(9), text(1200)));
			List<String> texts = MessageBatchCodec.pack(messages);
			assertThat(texts).allMatch((text) -> text.length() <= 32 * 1024);
			assertThat(texts).flatMap(MessageBatchCodec::unpack).as("seed %d", this.seed).isEqualTo(messages);
		}
	}

	@Test
	void damagedTextIsReadOrRefusedWithoutBeingQuoted() {
		for (int i = 0; i < 2000; i++) {
			String text = anyName().text(-1);
			int from = this.random.nextInt(text.length());
			String damaged = text.substring(0, from) + text(2)
					+ text.substring(this.random.nextInt(from, text.length() + 1));
			try {
				assertThat(StoredName.of("nx", damaged).record()).isNotNull();
			}
			catch (UnreadableRecordException ex) {
				assertThat(ex).hasNoCause().hasMessageMatching("the record of a lock (is damaged|was written by).*");
			}
		}
	}

	@Test
	void firstFormatStaysReadable() {
		NameRecord name = new NameRecord(9, new NameRecord.Grant(new SessionId("s1"), 2, 8, "b c"), 100,
				List.of(new NameRecord.Waiter(new SessionId("s2"), 3, 10, 11)), 200,
				Map.of("page", new NameRecord.Value(new SavedValue(8, 1, "4/7"), 300)));
		assertThat(StoredName.of("nshop/job", "v1  9 100 200 2 s1 2 8 b+c 1 s2 3 10 11 1 page 8 1 4%2F7 300"))
			.isEqualTo(new StoredName("shop/job", name));
		assertThat(StoredSession.of("v1 a replies 5 1 30005 db%3A27017 30000"))
			.isEqualTo(new StoredSession(new SessionRecord("a", "replies", 5, 1, 30005), "db:27017", 30000));
		assertThat(StoredMarker.of("v1 5 6 30000 emptied 7 8 origin clock 1"))
			.isEqualTo(new StoredMarker(new Incarnation(5, 6, 30000, QuarantineCause.EMPTIED),
					new NodeMetadata(7, 8, 0), "origin", "clock", true));
	}

	private StoredName anyName() {
		NameRecord.Grant grant = this.random.nextBoolean() ? null : new NameRecord.Grant(new SessionId(text(5)),
				number(), number(), this.random.nextBoolean() ? null : text(5));
		Map<String, NameRecord.Value> savedValues = new HashMap<>();
		some(3, () -> savedValues.put(text(4) + "k",
				new NameRecord.Value(new SavedValue(number(), number(), text(20)), number())));
		return new StoredName(text(this.random.nextBoolean() ? 3 : 1200) + "x",
				new NameRecord(number(), grant, number(),
						some(3, () -> new NameRecord.Waiter(new SessionId(text(5)), number(), number(), number())),
						number(), savedValues));
	}

	private <T> List<T> some(int most, Supplier<T> elements) {
		return Stream.generate(elements).limit(this.random.nextInt(most + 1)).toList();
	}

	private String text(int most) {
		return String.join("", some(most, () -> PIECES[this.random.nextInt(PIECES.length)]));
	}

	private long number() {
		return this.random.nextLong(1L << this.random.nextInt(1, 54));
	}

}
