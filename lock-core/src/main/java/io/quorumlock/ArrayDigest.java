package io.quorumlock;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Turns an array into the text of a key. The text is always a digest, so that an array of
 * any length fits, and so that logs and stores do not show an array that is a secret.
 * Instances of all versions have to compute the same text, so it must never change.
 */
final class ArrayDigest {

	private ArrayDigest() {
	}

	static String of(byte[] bytes) {
		requireContent(bytes.length);
		return "(bytes)" + HexFormat.of().formatHex(sha256().digest(bytes));
	}

	static String of(char[] chars) {
		requireContent(chars.length);
		MessageDigest digest = sha256();
		// A charset would give all lone surrogates the same replacement
		for (char each : chars) {
			digest.update((byte) (each >> Byte.SIZE));
			digest.update((byte) each);
		}
		return "(chars)" + HexFormat.of().formatHex(digest.digest());
	}

	private static void requireContent(int length) {
		if (length == 0) {
			throw new IllegalArgumentException(
					"An empty array cannot be a key: pass a value that tells this call from others");
		}
	}

	private static MessageDigest sha256() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has to support SHA-256", ex);
		}
	}

}
