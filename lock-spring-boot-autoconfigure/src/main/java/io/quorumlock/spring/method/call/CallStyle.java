package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;

import io.quorumlock.annotation.OnLeaseLost;
import org.jspecify.annotations.Nullable;

/**
 * How to run a method under its lease, and what it returns without one.
 */
public record CallStyle(ReturnStyle returnStyle, Class<?> returnType, OnLeaseLost onLeaseLost,
		@Nullable Fallback fallback) {

	public static CallStyle of(Method method, OnLeaseLost onLeaseLost, @Nullable Fallback fallback) {
		return new CallStyle(ReturnStyle.of(method), method.getReturnType(), onLeaseLost, fallback);
	}

	/** The result of a call that is skipped: {@code null} or an empty one. */
	public @Nullable Object skipped() {
		return SkippedResult.of(this.returnType);
	}

	/**
	 * The result of a call that cannot have its lease and is not skipped.
	 * @throws Throwable the refusal if there is no fallback for it, or the exception of
	 * the fallback
	 */
	public @Nullable Object refused(MethodCall call, RuntimeException refusal) throws Throwable {
		if (this.fallback != null && this.fallback.takes(refusal)) {
			return this.fallback.call(call, refusal);
		}
		throw refusal;
	}

	boolean isStage() {
		return this.returnStyle == ReturnStyle.STAGE;
	}

}
