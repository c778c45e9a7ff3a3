package io.quorumlock.spring.leader;

import java.lang.reflect.Method;

import io.quorumlock.LockName;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.method.job.MethodJob;
import org.jspecify.annotations.Nullable;

/**
 * The {@code @LeaderOnly} annotation of a method, read once and with its placeholders
 * resolved.
 *
 * @param interruptsByDefault whether the style interrupts the method although its
 * annotation does not say {@code INTERRUPT}
 */
record LeaderDefinition(String role, LockName lock, Refusal refusal, boolean runOnGrant, CallStyle style,
		boolean interruptsByDefault, @Nullable MethodJob job) {

	LeaderDefinition(String role, Refusal refusal, boolean runOnGrant, CallStyle style, @Nullable MethodJob job) {
		this(role, LockName.ofRole(role), refusal, runOnGrant,
				cancelsByInterrupt(style) ? style.with(OnLeaseLost.INTERRUPT) : style, cancelsByInterrupt(style), job);
	}

	/** A synchronous method can only be cancelled by interrupting its thread. */
	private static boolean cancelsByInterrupt(CallStyle style) {
		return style.onLeaseLost() == OnLeaseLost.CANCEL && style.returnStyle() == ReturnStyle.DIRECT;
	}

	/** Returns whether the method has work to do for as long as this instance leads. */
	boolean isContinuous() {
		return this.runOnGrant || this.refusal.listener() != ListenerKind.NONE;
	}

	/**
	 * Describes what happens when the method is called on a follower.
	 *
	 * @param onFollower the effective setting, which for a message listener may differ
	 * from the annotation
	 * @param chosen whether the author of a listener has set {@code onFollower}
	 * explicitly
	 */
	record Refusal(Class<?> type, Method method, ListenerKind listener, OnFollower onFollower, boolean chosen) {

		/** Returns whether a skip is only the default. This reads a file. */
		boolean skipsByDefault() {
			return this.onFollower == OnFollower.SKIP
					&& !ExplicitOnFollowerDetector.hasOnFollower(this.type, this.method);
		}

	}

}
