package io.quorumlock.spring.autoconfigure.properties;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

import io.quorumlock.LockName;

/** The namespace of an application without one of its own. */
final class Namespace {

	private static final int READABLE = 40;

	private Namespace() {
	}

	/**
	 * The name of the application, if it can be a namespace. Otherwise what is left of it
	 * without the other characters, and a hash, so that different names stay different.
	 */
	static String of(String application) {
		try {
			return LockName.requireLegal("name", application);
		}
		catch (IllegalArgumentException ex) {
			String legal = application.replaceAll("[^a-zA-Z0-9._:-]+", "-");
			String hash = UUID.nameUUIDFromBytes(application.getBytes(StandardCharsets.UTF_8)).toString();
			return legal.substring(0, Math.min(legal.length(), READABLE)) + "-" + hash.substring(0, 13);
		}
	}

}
