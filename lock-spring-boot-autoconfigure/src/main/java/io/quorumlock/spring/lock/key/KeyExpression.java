package io.quorumlock.spring.lock.key;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.annotation.IllegalLockKeyException;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NativeDetector;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.EvaluationException;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelCompilerMode;
import org.springframework.expression.spel.SpelParserConfiguration;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.SimpleEvaluationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * A key expression: parsed once, evaluated once per call, and able only to read.
 * Arguments are data, and never parsed.
 */
public final class KeyExpression {

	/** A native image cannot define the classes of compiled expressions. */
	private static final SpelCompilerMode COMPILER = NativeDetector.inNativeImage() ? SpelCompilerMode.OFF
			: SpelCompilerMode.MIXED;

	private final String where;

	private final Method method;

	private final SpelExpression expression;

	private final Map<String, Integer> variables;

	private KeyExpression(String where, Method method, SpelExpression expression, Map<String, Integer> variables) {
		this.where = where;
		this.method = method;
		this.expression = expression;
		this.variables = variables;
	}

	/**
	 * Parses and checks an expression.
	 * @throws IllegalArgumentException if it cannot work; the message is the second half
	 * of a sentence
	 */
	@SuppressWarnings("deprecation") // Not on Spring Boot 3.5
	public static KeyExpression parse(String text, Class<?> type, Method method, Method annotated) {
		if (text.isBlank()) {
			throw new IllegalArgumentException("it is not a SpEL expression: it is blank");
		}
		SpelParserConfiguration configuration = new SpelParserConfiguration(COMPILER, type.getClassLoader());
		try {
			SpelExpression expression = new SpelExpressionParser(configuration).parseRaw(text);
			Map<String, Integer> variables = KeySyntax.check(expression.getAST(),
					new KeyVariables(type, method, annotated));
			return new KeyExpression(InvalidAnnotation.describe(type, method), method, expression, variables);
		}
		catch (ParseException | IllegalStateException ex) {
			throw new IllegalArgumentException(
					"it is not a SpEL expression: " + ex.getMessage() + ". Write one such as '#order.id'", ex);
		}
	}

	/**
	 * The keys that a call needs.
	 * @param withFormerKeys whether the call has to exclude versions up to 0.3
	 * @throws IllegalLockKeyException if the result cannot be a key
	 */
	public CallKeys keys(String name, MethodCall call, boolean withFormerKeys) {
		Object value = ObjectUtils.unwrapOptional(value(context(call)));
		try {
			String array = ArrayKeys.keyOf(value);
			if (value != null && array != null) {
				return new CallKeys(LockName.of(name, array),
						withFormerKeys ? ArrayKeys.formerKeys(value, array) : List.of());
			}
			boolean several = value instanceof Collection || ObjectUtils.isArray(value);
			List<String> texts = (value != null && several) ? texts(elements(value)) : List.of(text("", value));
			return new CallKeys(withCanonical(LockName.of(name, texts), value, call), List.of());
		}
		catch (IllegalLockKeyException ex) {
			throw ex;
		}
		catch (IllegalArgumentException ex) {
			throw refused("is refused: " + ex.getMessage(), ex);
		}
	}

	/** Keeps each text as well, as that is what instances of an earlier version lock. */
	private LockName withCanonical(LockName lock, @Nullable Object value, MethodCall call) {
		if (value instanceof Number || value instanceof UUID) {
			return lock;
		}
		List<String> texts = lock.keys();
		Set<String> keys = new HashSet<>(texts);
		for (String text : texts) {
			// The expression may have joined arguments into a text
			keys.add(KeyText.canonical(text,
					() -> Stream
						.concat(Stream.ofNullable(value),
								this.variables.values().stream().map((position) -> call.arguments()[position]))
						.toList()));
		}
		return (keys.size() > texts.size() && keys.size() <= LockName.MAX_KEYS) ? LockName.of(lock.name(), keys) : lock;
	}

	private EvaluationContext context(MethodCall call) {
		SimpleEvaluationContext context = SimpleEvaluationContext.forReadOnlyDataBinding()
			.withAssignmentDisabled()
			.withInstanceMethods()
			.withRootObject(new KeyRoot(this.method, call.arguments(), call.target(), call.targetClass()))
			.build();
		this.variables.forEach((variable, position) -> context.setVariable(variable, call.arguments()[position]));
		return context;
	}

	private @Nullable Object value(EvaluationContext context) {
		try {
			return this.expression.getValue(context);
		}
		catch (EvaluationException ex) {
			throw refused("cannot be evaluated: " + ex.getMessage(), ex);
		}
	}

	private static Collection<?> elements(Object value) {
		return (value instanceof Collection<?> collection) ? collection
				: Arrays.asList(ObjectUtils.toObjectArray(value));
	}

	private List<String> texts(Collection<?> elements) {
		if (elements.isEmpty()) {
			throw refused("is an empty collection: pass at least one element", null);
		}
		List<String> texts = new ArrayList<>();
		for (Object element : elements) {
			texts.add(text("has an element that ", ObjectUtils.unwrapOptional(element)));
		}
		return texts;
	}

	private String text(String which, @Nullable Object value) {
		if (value == null) {
			throw refused(which + "is null: pass a value that tells this call from others", null);
		}
		String array = ArrayKeys.keyOf(value);
		if (array != null) {
			return array;
		}
		if (value instanceof Collection || value instanceof Map || value.getClass().isArray()) {
			throw refused(which + "is of type " + ClassUtils.getShortName(value.getClass())
					+ ", but a key must be a single value: use one of its properties, or join it into one string",
					null);
		}
		if (!KeyText.overrides(value.getClass(), "toString")) {
			throw refused(which + "is of type " + ClassUtils.getShortName(value.getClass())
					+ ", whose toString() differs between instances: use its id", null);
		}
		String text = value.toString();
		if (text == null || text.isBlank()) {
			throw refused(which + "is blank: pass a value that tells this call from others", null);
		}
		return text;
	}

	private IllegalLockKeyException refused(String problem, @Nullable Throwable cause) {
		return new IllegalLockKeyException(this.where, this.expression.getExpressionString(), problem, cause);
	}

}
