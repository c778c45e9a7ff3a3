package io.quorumlock.redis.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The script that makes a Redis server a voting node. */
public final class LeaseScript {

	/**
	 * The format of the keys, the channels and the dialogue with the script. Instances of
	 * different formats do not exclude each other, so it rises only if older instances
	 * could not understand the new keys or messages.
	 */
	public static final int FORMAT = 1;

	/**
	 * The prefix of the keys that tell which nodes an instance uses, whatever the format.
	 * A Redis Cluster keeps them in one slot, because of the braces.
	 */
	public static final String PREFIX = "lock:{0}:";

	/** The key of the hash that the script uses. */
	public static final String KEY = key(0);

	/** The source. */
	public static final String SOURCE = read("lease-node.lua");

	/** The SHA-1 by which Redis knows the loaded script. */
	public static final String DIGEST = sha1(SOURCE);

	private LeaseScript() {
	}

	/**
	 * The key of the hash with a part of the locks, which a Redis Cluster may keep in a
	 * slot of its own.
	 * @param part the number of the part, from 0
	 */
	public static String key(int part) {
		return "lock:{" + part + "}:v" + FORMAT;
	}

	/** The prefix of the channels of such a part. */
	public static String channels(String key) {
		return key + ":channel:";
	}

	/** Reads a script. */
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

	private static String sha1(String source) {
		try {
			byte[] digest = MessageDigest.getInstance("SHA-1").digest(source.getBytes(StandardCharsets.UTF_8));
			return HexFormat.of().formatHex(digest);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** What instances have to agree on to see each other's locks. */
	public static String format(int parts) {
		return (parts > 1) ? FORMAT + "x" + parts : Integer.toString(FORMAT);
	}

}
