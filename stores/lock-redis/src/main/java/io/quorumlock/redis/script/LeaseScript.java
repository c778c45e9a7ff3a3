package io.quorumlock.redis.script;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Lua script that implements the rules of a node on a Redis server, and the names of
 * the keys and channels that it uses.
 */
public final class LeaseScript {

	/**
	 * The version of the keys, the channels and the script's protocol. Instances with
	 * different formats do not see each other's locks, so raise it only if older
	 * instances could not understand the new keys or messages.
	 */
	public static final int FORMAT = 1;

	/**
	 * The prefix of the keys that record which nodes each instance uses. It is the same
	 * in all formats. The braces make a Redis Cluster keep these keys in one slot.
	 */
	public static final String PREFIX = "lock:{0}:";

	/**
	 * The key of the hash that holds the locks, or their first part if there are several.
	 */
	public static final String KEY = key(0);

	/** The source code of the script. */
	public static final String SOURCE = assemble("lease-node.lua");

	/** The SHA-1 by which Redis knows the loaded script. */
	public static final String DIGEST = sha1(SOURCE);

	private LeaseScript() {
	}

	/**
	 * Returns the key of the hash that holds one part of the locks. A Redis Cluster may
	 * keep each part in a different slot.
	 * @param part the number of the part, starting at 0
	 */
	public static String key(int part) {
		return "lock:{" + part + "}:v" + FORMAT;
	}

	/** Returns the prefix of the channels that belong to the hash with the given key. */
	public static String channels(String key) {
		return key + ":channel:";
	}

	/** Reads a script from the resources of this package. */
	public static String read(String resource) {
		try (InputStream in = LeaseScript.class.getResourceAsStream(resource)) {
			if (in == null) {
				throw new IllegalStateException(resource + " is missing from the jar of lock-redis");
			}
			return new String(in.readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Reads a script, and inserts the files that it includes. */
	private static String assemble(String resource) {
		return Pattern.compile("^-- include (\\S+)$", Pattern.MULTILINE)
			.matcher(read(resource))
			.replaceAll((line) -> Matcher.quoteReplacement(read(line.group(1))));
	}

	/** Returns the digest by which Redis knows a script. */
	public static String sha1(String source) {
		try {
			byte[] digest = MessageDigest.getInstance("SHA-1").digest(source.getBytes(StandardCharsets.UTF_8));
			return HexFormat.of().formatHex(digest);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Returns the format that instances must share to see each other's locks. It includes
	 * the number of parts.
	 */
	public static String format(int parts) {
		return (parts > 1) ? FORMAT + "x" + parts : Integer.toString(FORMAT);
	}

}
