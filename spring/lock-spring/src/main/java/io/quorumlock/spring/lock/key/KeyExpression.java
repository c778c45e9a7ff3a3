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
import io.quorumlock.spring.legacy.LegacyArrayKeys;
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
 * The SpEL expression in the {@code key} attribute of a method. It is parsed once and
 * evaluated once per call. The expression can only read: it has no access to types,
 * constructors or beans, and cannot assign. The values of arguments are never parsed as
 * SpEL.
 */
public final class KeyExpression {

	/**
	 * Expressions are not compiled in a native image, which cannot define classes at run
	 * time.
	 */
	private static final SpelCompilerMode COMPILER = NativeDetector.inNativeImage() ? SpelCompilerMode.OFF
			: SpelCompilerMode.MIXED;

	/** The annotated method, as messages name it. */
	private final String where;

	private final Method method;

	private final SpelExpression expression;

	/** The position of the argument for each variable that the expression uses. */
	private final Map<String, Integer> variables;

	/** Whether the declared types already show that the expression gives several keys. */
	private final boolean several;

	private KeyExpression(String where, Method method, SpelExpression expression, Map<String, Integer> variables,
			boolean several) {
		this.several = several;
		this.where = where;
		this.method = method;
		this.expression = expression;
		this.variables = variables;
	}

	/**
	 * Parses an expression, and checks it against the method's parameters.
	 * @param annotated the method that carries the annotation, which {@code method} may
	 * override
	 * @throws WrongKeyException if the expression cannot work
	 */
	@SuppressWarnings("deprecation") // Not on Spring Boot 3.5
	public static KeyExpression parse(String text, Class<?> type, Method method, Method annotated) {
		if (text.isBlank()) {
			throw new WrongKeyException("it is not a SpEL expression: it is blank",
					"Write an expression such as '#order.id', or remove the key to lock the name alone");
		}
		SpelParserConfiguration configuration = new SpelParserConfiguration(COMPILER, type.getClassLoader());
		try {
			SpelExpression expression = new SpelExpressionParser(configuration).parseRaw(text);
			KeyVariables known = new KeyVariables(type, method, annotated);
			return new KeyExpression(InvalidAnnotation.describe(type, method), method, expression,
					KeySyntaxCheck.check(expression.getAST(), known),
					KeySyntaxCheck.givesSeveral(expression.getAST(), known));
		}
		catch (ParseException | IllegalStateException ex) {
			throw new WrongKeyException("it is not a SpEL expression: " + ex.getMessage(),
					"Correct the syntax, and write an expression such as '#order.id'", ex);
		}
	}

	/**
	 * Evaluates the expression, and returns the keys that the call needs.
	 * @param withLegacyKeys whether the call has to exclude versions up to 0.3
	 * @throws IllegalLockKeyException if the result cannot be a key
	 */
	public CallKeys keys(String name, MethodCall call, boolean withLegacyKeys) {
		Object value = ObjectUtils.unwrapOptional(value(context(call)));
		try {
			String array = ArrayKeys.keyOf(value);
			if (value != null && array != null) {
				return new CallKeys(LockName.of(name, array),
						withLegacyKeys ? LegacyArrayKeys.of(value, array) : List.of());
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

	/** Returns whether the expression is known to give a collection of keys. */
	public boolean givesSeveral() {
		return this.several;
	}

	/**
	 * Evaluates the expression for a read-write lock, which has one key. That is the
	 * canonical form, because no earlier version has such locks.
	 * @throws IllegalLockKeyException if the result cannot be a single key
	 */
	public LockName singleKey(String name, MethodCall call) {
		Object value = ObjectUtils.unwrapOptional(value(context(call)));
		try {
			if (value instanceof Collection || (ObjectUtils.isArray(value) && ArrayKeys.keyOf(value) == null)) {
				throw refused("gives several keys, but a read-write lock has only one: lock one key in each call",
						null);
			}
			String text = text("", value);
			boolean asItIs = value instanceof Number || value instanceof UUID || ArrayKeys.keyOf(value) != null;
			return LockName.of(name, asItIs ? text : canonical(text, value, call));
		}
		catch (IllegalLockKeyException ex) {
			throw ex;
		}
		catch (IllegalArgumentException ex) {
			throw refused("is refused: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Adds the canonical form of each key, which is the same on all instances (see
	 * {@link KeyFormatter}). The original keys stay, because instances of earlier
	 * versions lock only those.
	 */
	private LockName withCanonical(LockName lock, @Nullable Object value, MethodCall call) {
		if (value instanceof Number || value instanceof UUID) {
			return lock;
		}
		List<String> texts = lock.keys();
		Set<String> keys = new HashSet<>(texts);
		texts.forEach((text) -> keys.add(canonical(text, value, call)));
		return (keys.size() > texts.size() && keys.size() <= LockName.MAX_KEYS) ? LockName.of(lock.name(), keys) : lock;
	}

	private String canonical(String text, @Nullable Object value, MethodCall call) {
		// The expression may have joined arguments into one string, so the arguments are
		// searched too
		return KeyFormatter.canonical(text,
				() -> Stream
					.concat(Stream.ofNullable(value),
							this.variables.values().stream().map((position) -> call.arguments()[position]))
					.toList());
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
			throw refused(
					"cannot be evaluated: " + ex.getMessage()
							+ ". Check whether a value within the path is null, or whether a property is misspelled",
					ex);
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
			throw refused(which + "is null: pass a value that identifies what the call locks. An entity that has not "
					+ "been saved has no id, for example", null);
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
		if (!KeyFormatter.overrides(value.getClass(), "toString")) {
			throw refused(which + "is of type " + ClassUtils.getShortName(value.getClass())
					+ ", which does not override toString(): use its id as the key", null);
		}
		String text = value.toString();
		if (text == null || text.isBlank()) {
			throw refused(which + "is blank: pass a value that identifies what the call locks", null);
		}
		return text;
	}

	private IllegalLockKeyException refused(String problem, @Nullable Throwable cause) {
		return new IllegalLockKeyException(this.where, this.expression.getExpressionString(), problem, cause);
	}

}
