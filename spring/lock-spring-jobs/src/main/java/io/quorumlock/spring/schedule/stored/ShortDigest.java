package io.quorumlock.spring.schedule.stored;

import java.nio.charset.StandardCharsets;

import org.springframework.util.DigestUtils;

/** Shortens a text for a stored key or value. The result is part of the stored format. */
public final class ShortDigest {

	private static final int LENGTH = 12;

	private ShortDigest() {
	}

	/** Returns a short hexadecimal digest of a text. */
	public static String of(String text) {
		return DigestUtils.md5DigestAsHex(text.getBytes(StandardCharsets.UTF_8)).substring(0, LENGTH);
	}

}
