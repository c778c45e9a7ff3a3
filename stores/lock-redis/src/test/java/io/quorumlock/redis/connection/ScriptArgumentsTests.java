package io.quorumlock.redis.connection;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ScriptArgumentsTests {

	/** Includes the limits of ASCII and Latin-1, and both halves of a surrogate pair. */
	private static final String ODD = "a$*\r\n \0\u007f\u0080\u00ff\u0100\u20ac\ud83d\ude00";

	@Test
	void randomArgumentsGiveTheSameBytesAsThoseOfLettuce() {
		SplittableRandom random = new SplittableRandom(61);
		for (int i = 0; i < 500; i++) {
			String[] values = Stream.generate(() -> text(random)).limit(random.nextInt(12)).toArray(String[]::new);
			CommandArgs<String, String> expected = new CommandArgs<>(StringCodec.UTF8).add("digest").add(1).add("key");
			Stream.of(values).forEach((value) -> expected.add(value.getBytes(StandardCharsets.UTF_8)));

			assertThat(bytes(new ScriptArguments("digest", "key", values))).as("case %d", i).isEqualTo(bytes(expected));
		}
	}

	private static String text(SplittableRandom random) {
		int length = List.of(0, 1, 2, 9, 10, 99, 100, 1000).get(random.nextInt(8));
		int letters = 1 + random.nextInt(ODD.length());
		return random.ints(length, 0, letters).mapToObj((i) -> ODD.substring(i, i + 1)).collect(Collectors.joining());
	}

	private static byte[] bytes(CommandArgs<String, String> arguments) {
		ByteBuf buffer = Unpooled.buffer(1);
		new Command<>(CommandType.EVALSHA, new StatusOutput<>(StringCodec.UTF8), arguments).encode(buffer);
		return ByteBufUtil.getBytes(buffer);
	}

}
