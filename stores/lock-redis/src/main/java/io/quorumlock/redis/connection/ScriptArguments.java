package io.quorumlock.redis.connection;

import java.nio.charset.StandardCharsets;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.protocol.CommandArgs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

/**
 * The arguments of an {@code EVALSHA} with one key. They go straight into the buffer of
 * the connection, whereas Lettuce would allocate two objects for each of them.
 */
final class ScriptArguments extends CommandArgs<String, String> {

	private static final int LINE_END = '\r' << 8 | '\n';

	private final String digest;

	private final String key;

	private final String[] values;

	ScriptArguments(String digest, String key, String[] values) {
		super(StringCodec.UTF8);
		this.digest = digest;
		this.key = key;
		this.values = values;
	}

	@Override
	public int count() {
		return 3 + this.values.length;
	}

	@Override
	public void encode(ByteBuf buffer) {
		write(buffer, this.digest);
		write(buffer, "1");
		write(buffer, this.key);
		for (String value : this.values) {
			write(buffer, value);
		}
	}

	/** Writes a bulk string of the Redis protocol. */
	private static void write(ByteBuf buffer, String value) {
		// Netty's UTF-8 would give a name with half a surrogate pair other bytes
		byte[] encoded = isAscii(value) ? null : value.getBytes(StandardCharsets.UTF_8);
		buffer.writeByte('$');
		writeDigits(buffer, (encoded != null) ? encoded.length : value.length());
		buffer.writeShort(LINE_END);
		if (encoded != null) {
			buffer.writeBytes(encoded);
		}
		else {
			ByteBufUtil.writeAscii(buffer, value);
		}
		buffer.writeShort(LINE_END);
	}

	private static void writeDigits(ByteBuf buffer, int number) {
		if (number >= 10) {
			writeDigits(buffer, number / 10);
		}
		buffer.writeByte('0' + number % 10);
	}

	private static boolean isAscii(String value) {
		for (int i = 0; i < value.length(); i++) {
			if (value.charAt(i) > 127) {
				return false;
			}
		}
		return true;
	}

}
