package io.quorumlock.spring.leader;

/** Is notified of each call that is skipped because this instance is a follower. */
@FunctionalInterface
public interface SkipListener {

	SkipListener NONE = (role) -> {
	};

	/** Called on the thread that has called the skipped method. */
	void skipped(String role);

}
