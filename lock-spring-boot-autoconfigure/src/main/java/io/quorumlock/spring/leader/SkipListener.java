package io.quorumlock.spring.leader;

/** Called for each call that is skipped, as this instance does not lead. */
@FunctionalInterface
public interface SkipListener {

	SkipListener NONE = (role) -> {
	};

	/** A call was skipped. Called by the thread that called the method. */
	void skipped(String role);

}
