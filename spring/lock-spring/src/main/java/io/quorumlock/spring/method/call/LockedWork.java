package io.quorumlock.spring.method.call;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/** The application's code that a {@link BlockingCall} runs under a lease. */
public interface LockedWork {

	/** Runs the code. The lease is already bound to the thread. */
	@Nullable Object proceed(Lease lease) throws Throwable;

	/** Names the code for a message. That may be slow, so call it only for a message. */
	String describe();

}
