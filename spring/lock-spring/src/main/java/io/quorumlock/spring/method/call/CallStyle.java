package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.spring.method.LeasedMethod;
import org.jspecify.annotations.Nullable;

/**
 * How a method runs under its lease, and what a call returns if it gets no lease.
 *
 * @param method the annotated method, or {@code null} if calls are never skipped
 */
public record CallStyle(ReturnStyle returnStyle, Class<?> returnType, OnLeaseLost onLeaseLost,
		@Nullable Fallback fallback, @Nullable Method method) {

	public CallStyle(ReturnStyle returnStyle, Class<?> returnType, OnLeaseLost onLeaseLost,
			@Nullable Fallback fallback) {
		this(returnStyle, returnType, onLeaseLost, fallback, null);
	}

	public static CallStyle of(Method method, OnLeaseLost onLeaseLost, @Nullable Fallback fallback) {
		return new CallStyle(ReturnStyle.of(method), method.getReturnType(), onLeaseLost, fallback, method);
	}

	public CallStyle with(OnLeaseLost reaction) {
		return new CallStyle(this.returnStyle, this.returnType, reaction, this.fallback, this.method);
	}

	/**
	 * Returns the result of a skipped call, which is {@code null} or an empty value.
	 * @throws IllegalStateException if a Kotlin function cannot return {@code null}
	 */
	public @Nullable Object skipped() {
		if (this.method != null) {
			SkippedResult.requireNullable(this.method);
		}
		return SkippedResult.of(this.returnType);
	}

	/**
	 * Returns the fallback's result for a call that was refused and is not skipped.
	 * @throws Throwable the refusal if no fallback accepts it, or the fallback's
	 * exception
	 */
	public @Nullable Object refused(LockedWork work, RuntimeException refusal) throws Throwable {
		if (this.fallback != null && work instanceof MethodCall call) {
			return this.fallback.call(call, refusal);
		}
		throw refusal;
	}

	/** Returns the warnings of a result or a fallback that the lease does not cover. */
	public List<String> warnings(LeasedMethod leased) {
		List<String> warnings = new ArrayList<>();
		ReturnedWorkCheck.warning(leased).ifPresent(warnings::add);
		if (this.fallback != null) {
			warnings.addAll(this.fallback.unappliedAnnotations(leased));
		}
		return warnings;
	}

	boolean isStage() {
		return this.returnStyle == ReturnStyle.STAGE;
	}

}
