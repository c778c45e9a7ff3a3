package io.quorumlock.spring.leader;

import java.lang.reflect.Method;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.quorumlock.LockName;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.AnnotationReader;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.Fallback;
import io.quorumlock.spring.method.call.OnLeaseLostReader;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.method.call.SkippedResult;
import io.quorumlock.spring.method.job.JobSupport;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;

/**
 * Reads the {@link LeaderOnly} annotation of a method, and reports all mistakes in it.
 */
public record LeaderDefinitionReader(UnaryOperator<String> placeholders,
		JobSupport jobs) implements AnnotationReader<LeaderDefinition> {

	@Override
	public LeaderDefinition read(Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes) {
		LeaderOnly annotation = annotation(type, method);
		LeaderDefinition.Refusal refusal = refusal(annotation, type, method);
		BiConsumer<String, String> here = (problem, remedy) -> mistakes
			.accept(InvalidAnnotation.of(type, method, problem, remedy));
		ReturnStyle.check("@LeaderOnly", type, method, mistakes);
		if (refusal.onFollower() == OnFollower.SKIP) {
			SkippedResult.check("onFollower", type, method, mistakes);
		}
		if (ListenerKind.createsStreamFunction(type, method)) {
			here.accept("the annotation applies to the creation of the bean, not to the messages that it receives",
					"Implement the function in a class, and put @LeaderOnly on its accept or apply method");
		}
		if (annotation.runOnGrant() && parameters(method) > 0) {
			here.accept("runOnGrant = true has no arguments to call the method with",
					"Remove the parameters, or call it from a listener of LeadershipGranted");
		}
		return new LeaderDefinition(role(annotation, here), refusal, annotation.runOnGrant(),
				CallStyle.of(method, onLeaseLost(annotation, method, here),
						fallback(annotation, type, method, mistakes)),
				(annotation.onMissed() == OnMissed.RUN) ? this.jobs.read(type, method, annotation.onMissed(), mistakes)
						: null);
	}

	/** Returns the role of an annotated method. Mistakes in it are reported elsewhere. */
	public String role(Class<?> type, Method method) {
		return role(annotation(type, method), (problem, remedy) -> {
		});
	}

	static LeaderOnly annotation(Class<?> type, Method method) {
		LeaderOnly annotation = AnnotationLookup.find(LeaderOnly.class, type, method);
		if (annotation == null) {
			throw new IllegalStateException("No @LeaderOnly on " + InvalidAnnotation.describe(type, method));
		}
		return annotation;
	}

	/**
	 * Decides what a call on a follower does. A message listener throws by default,
	 * because its container would take a normal return for success and acknowledge the
	 * message. The author can only choose otherwise for a listener whose container the
	 * library does not manage.
	 */
	private static LeaderDefinition.Refusal refusal(LeaderOnly annotation, Class<?> type, Method method) {
		ListenerKind listener = ListenerKind.of(type, method);
		if (listener == ListenerKind.NONE || listener == ListenerKind.ENDPOINT) {
			return new LeaderDefinition.Refusal(type, method, listener, annotation.onFollower(), false);
		}
		if (method.getReturnType() == void.class && ListenerKind.isReactiveStreamFunction(type, method)) {
			// Its only call carries no message, and an exception would end the startup
			// before the library has explained why the binding stays stopped
			return new LeaderDefinition.Refusal(type, method, listener, annotation.onFollower(), false);
		}
		boolean chosen = listener != ListenerKind.MANAGED && (annotation.onFollower() == OnFollower.THROW
				|| ExplicitOnFollowerDetector.hasOnFollower(type, method));
		return new LeaderDefinition.Refusal(type, method, listener, chosen ? annotation.onFollower() : OnFollower.THROW,
				chosen);
	}

	private String role(LeaderOnly annotation, BiConsumer<String, String> here) {
		if (!annotation.role().isEmpty()) {
			try {
				return LockName.requireLegal("role", this.placeholders.apply(annotation.role()));
			}
			catch (IllegalArgumentException ex) {
				here.accept("role = \"" + annotation.role() + "\" cannot be used: " + ex.getMessage(),
						"Write a role such as \"reports\", or leave it out for the application's one role");
			}
		}
		return LeaderOnly.DEFAULT_ROLE;
	}

	@SuppressWarnings("deprecation")
	private static OnLeaseLost onLeaseLost(LeaderOnly annotation, Method method, BiConsumer<String, String> here) {
		OnLeaseLost onLeaseLost = OnLeaseLostReader.of(annotation, annotation.onLeaseLost(), "onLoss",
				annotation.onLoss(), here);
		ReturnStyle.of(method).checkOnLeaseLost(onLeaseLost, here);
		return onLeaseLost;
	}

	private static @Nullable Fallback fallback(LeaderOnly annotation, Class<?> type, Method method,
			Consumer<InvalidAnnotation> mistakes) {
		String name = annotation.fallbackMethod();
		if (!name.isEmpty() && annotation.onFollower() == OnFollower.SKIP) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					"fallbackMethod = \"" + name + "\" is never called, as followers skip the method",
					"Add onFollower = THROW, or remove the fallback"));
			return null;
		}
		return Fallback.find(name, type, method, NotLeaderException.class, mistakes);
	}

	// The last parameter of a suspending function is its continuation
	private static int parameters(Method method) {
		return method.getParameterCount() - (KotlinDetector.isSuspendingFunction(method) ? 1 : 0);
	}

}
