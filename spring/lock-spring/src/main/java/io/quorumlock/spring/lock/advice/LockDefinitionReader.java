package io.quorumlock.spring.lock.advice;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockException;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.annotation.OnUnavailable;
import io.quorumlock.spring.lock.key.KeyExpression;
import io.quorumlock.spring.lock.key.WrongKeyException;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.AnnotationReader;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.Fallback;
import io.quorumlock.spring.method.call.OnLeaseLostReader;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.method.call.SkippedResult;
import io.quorumlock.spring.method.job.JobSupport;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotationSelectors;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reads the {@code @DistributedLock} annotation of a method into a
 * {@link LockDefinition}. It does not stop at the first mistake, so that the user sees
 * all mistakes at once.
 */
public final class LockDefinitionReader implements AnnotationReader<LockDefinition> {

	private final UnaryOperator<String> placeholders;

	private final JobSupport jobs;

	private final Supplier<Function<String, LockTimes>> overrides;

	private final Supplier<DeclaredNames> names;

	/**
	 * Creates a reader. The suppliers are not called until the first annotation is read,
	 * because the reader is created before the properties are bound.
	 */
	public LockDefinitionReader(UnaryOperator<String> placeholders, JobSupport jobs,
			Supplier<Function<String, LockTimes>> overrides, Supplier<DeclaredNames> names) {
		this.placeholders = placeholders;
		this.jobs = jobs;
		this.overrides = SingletonSupplier.of(overrides);
		this.names = SingletonSupplier.of(names);
	}

	@Override
	public LockDefinition read(Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes) {
		MergedAnnotation<DistributedLock> found = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.get(DistributedLock.class, null, MergedAnnotationSelectors.firstDirectlyDeclared());
		if (!found.isPresent()) {
			throw new IllegalStateException("No @DistributedLock on " + InvalidAnnotation.describe(type, method));
		}
		DistributedLock annotation = found.synthesize();
		Method annotated = (found.getSource() instanceof Method source) ? source : method;
		if (annotation.onContention() == OnContention.SKIP) {
			SkippedResult.check("onContention", type, method, mistakes);
		}
		if (annotation.onUnavailable() == OnUnavailable.SKIP) {
			SkippedResult.check("onUnavailable", type, method, mistakes);
		}
		ReturnStyle.check("@DistributedLock", type, method, mistakes);
		String inherited = annotated.equals(method) ? ""
				: ". The annotation is on " + InvalidAnnotation.describe(annotated.getDeclaringClass(), annotated);
		Mistakes here = (problem, remedy) -> mistakes
			.accept(InvalidAnnotation.of(type, method, problem + inherited, remedy));
		Fallback fallback = Fallback.find(annotation.fallbackMethod(), type, method, LockException.class, mistakes);
		String name = name(annotation, here);
		return new LockDefinition(name, annotation.scope(), key(annotation, type, method, annotated, here),
				times(name, annotation, here), permits(name, annotation.permits(), here), annotation.access(),
				annotation.onContention(), annotation.onUnavailable(),
				CallStyle.of(method, onLeaseLost(annotation, ReturnStyle.of(method), here), fallback),
				// If the method also has @LeaderOnly, that annotation owns the job
				(AnnotationLookup.find(LeaderOnly.class, type, method) == null)
						? this.jobs.read(type, method, annotation.onMissed(), mistakes) : null);
	}

	JobSupport jobs() {
		return this.jobs;
	}

	DeclaredNames names() {
		return this.names.get();
	}

	private String name(DistributedLock annotation, Mistakes mistakes) {
		if (annotation.name().isBlank()) {
			mistakes.add("the lock has no name", "Give it one: @DistributedLock(\"orders\")");
			return "";
		}
		try {
			String name = LockName.requireLegal("lock name", this.placeholders.apply(annotation.name()));
			this.names.get().add(name);
			return name;
		}
		catch (IllegalArgumentException ex) {
			mistakes.add("name = \"" + annotation.name() + "\" cannot be used: " + ex.getMessage(),
					"Write a name such as \"orders\", and put values of arguments into 'key'");
			return "";
		}
	}

	private @Nullable KeyExpression key(DistributedLock annotation, Class<?> type, Method method, Method annotated,
			Mistakes mistakes) {
		if (annotation.key().isEmpty()) {
			return null;
		}
		String unusable = "key = \"" + annotation.key() + "\" cannot be used: ";
		try {
			return KeyExpression.parse(this.placeholders.apply(annotation.key()), type, method, annotated);
		}
		catch (WrongKeyException ex) {
			// Kotlin puts a hyphen into the name of a function that takes a value class
			String remedy = (ex.isUnknownMember() && method.getName().contains("-"))
					? "Correct the key. For a value class of Kotlin write only \"#id\", as the function gets "
							+ "what is inside"
					: ex.getRemedy();
			mistakes.add(unusable + ex.getProblem(), remedy);
			return null;
		}
		catch (IllegalArgumentException ex) {
			mistakes.add(unusable + ex.getMessage(), "Correct the key, and define each property that it refers to");
			return null;
		}
	}

	private static int permits(String name, int permits, Mistakes mistakes) {
		try {
			return LeaseRequest.of(name.isEmpty() ? "any" : name).withPermits(permits).permits();
		}
		catch (IllegalArgumentException ex) {
			mistakes.add(String.valueOf(ex.getMessage()), "Write how many calls may run at a time: permits = 3");
			return 1;
		}
	}

	private LockTimes times(String name, DistributedLock annotation, Mistakes mistakes) {
		LeaseRequest any = LeaseRequest.of("any");
		LockTimes written = new LockTimes(
				duration("leaseTime", annotation.leaseTime(), (time) -> any.withLeaseTime(time).leaseTime(), mistakes),
				duration("waitTime", annotation.waitTime(), (time) -> any.withWaitTime(time).waitTime(), mistakes),
				duration("maxHold", annotation.maxHold(), (time) -> any.withMaxHold(time).maxHold(), mistakes),
				duration("minHold", annotation.minHold(), (time) -> any.withMinHold(time).minHold(), mistakes), null);
		LockTimes effective = this.overrides.get().apply(this.names.get().keyOf(name)).or(written);
		Duration minHold = effective.minHold();
		Duration maxHold = effective.maxHold();
		if (minHold != null && maxHold != null && minHold.compareTo(maxHold) > 0) {
			mistakes.add("its minHold, " + minHold + ", is longer than its maxHold, " + maxHold,
					"Lower minHold, or raise maxHold");
		}
		return effective;
	}

	private @Nullable Duration duration(String attribute, String text, Function<Duration, @Nullable Duration> check,
			Mistakes mistakes) {
		if (text.isEmpty()) {
			return null;
		}
		try {
			String resolved = this.placeholders.apply(text);
			if (LockTimes.lacksUnit(resolved)) {
				throw new IllegalArgumentException("it has no unit");
			}
			return check.apply(DurationStyle.detectAndParse(resolved));
		}
		catch (IllegalArgumentException | ArithmeticException ex) {
			mistakes.add(attribute + " = \"" + text + "\" cannot be used: " + ex.getMessage(), Objects
				.requireNonNullElse(LockTimes.remedy(text), "Write a duration such as \"30s\" or \"500ms\""));
			return null;
		}
	}

	@SuppressWarnings("deprecation")
	private static OnLeaseLost onLeaseLost(DistributedLock annotation, ReturnStyle style, Mistakes mistakes) {
		OnLeaseLost onLeaseLost = OnLeaseLostReader.of(annotation, annotation.onLeaseLost(), "onLost",
				annotation.onLost(), mistakes::add);
		if (onLeaseLost == OnLeaseLost.CANCEL && style == ReturnStyle.DIRECT) {
			mistakes.add("onLeaseLost = CANCEL has nothing to cancel, as the method returns its plain result",
					"Use onLeaseLost = INTERRUPT, or return a CompletableFuture, Mono or Flux");
		}
		style.checkOnLeaseLost(onLeaseLost, mistakes::add);
		return onLeaseLost;
	}

	@FunctionalInterface
	private interface Mistakes {

		void add(String problem, String remedy);

	}

}
