package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The events of a history, line by line. It is needed only if the history has failed, so
 * it is written when that history is run again.
 */
public final class Trace {

	/** Notes nothing. */
	static final Trace OFF = new Trace();

	/**
	 * A reply channel is shortened, because it would look like the secret id of a
	 * session.
	 */
	private static final Pattern CHANNEL = Pattern.compile("([cC]hannel=[0-9a-f]{8})[0-9a-f]+");

	private final List<String> lines = new ArrayList<>();

	void note(long instant, Supplier<String> what) {
		if (this != OFF) {
			this.lines.add("%12.6f s  %s".formatted(instant / 1e9, CHANNEL.matcher(what.get()).replaceAll("$1")));
		}
	}

	void end(@Nullable String message) {
		this.lines.add(String.valueOf(message));
	}

	List<String> lines() {
		return this.lines;
	}

}
