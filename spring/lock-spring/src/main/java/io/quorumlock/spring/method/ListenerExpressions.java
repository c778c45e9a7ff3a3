package io.quorumlock.spring.method;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the methods that the expressions in a class's listener annotations call, as in
 * <code>#{__listener.topic}</code>. Spring calls them at startup on every instance, so
 * {@code @LeaderOnly} on the class must not skip them.
 * <p>
 * RabbitMQ and JMS listeners refer to their bean by its name, which is not known here. A
 * getter therefore counts whichever bean the expression names. Any other method counts
 * only after {@code __listener} or the listener's {@code beanRef}.
 */
final class ListenerExpressions {

	private static final Pattern EXPRESSION = Pattern.compile("#\\{.*}", Pattern.DOTALL);

	private static final Pattern PLACEHOLDER_OR_LITERAL = Pattern.compile("\\$\\{[^}]*}|'[^']*'");

	private static final Pattern MEMBER = Pattern.compile("(\\w+)\\s*\\??\\.\\s*(\\w+)");

	private static final Map<Class<?>, ListenerExpressions> cache = new ConcurrentReferenceHashMap<>();

	private final Set<String> ownNames = new HashSet<>(Set.of("__listener"));

	private final List<Reference> references = new ArrayList<>();

	private ListenerExpressions(Class<?> type) {
		addAnnotationsOf(type);
		ReflectionUtils.doWithMethods(type, this::addAnnotationsOf,
				(method) -> ListenerKind.of(type, method) != ListenerKind.NONE);
	}

	/** Returns whether an expression of the class calls the method. */
	static boolean call(Class<?> type, Method method) {
		return method.getReturnType() != void.class
				&& cache.computeIfAbsent(type, ListenerExpressions::new).call(method)
				&& ListenerKind.of(type, method) == ListenerKind.NONE;
	}

	private boolean call(Method method) {
		String name = method.getName();
		boolean getter = method.getParameterCount() == 0 && name.matches("(get|is)\\p{Lu}.*");
		String property = getter ? StringUtils.uncapitalize(name.replaceFirst("get|is", "")) : name;
		return this.references.stream()
			.filter((reference) -> getter || this.ownNames.contains(reference.bean()))
			.map((reference) -> StringUtils.uncapitalize(reference.member()))
			.anyMatch((member) -> member.equals(name) || member.equals(property));
	}

	private void addAnnotationsOf(AnnotatedElement element) {
		MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.forEach((annotation) -> add(annotation.asMap(MergedAnnotation.Adapt.ANNOTATION_TO_MAP,
					MergedAnnotation.Adapt.CLASS_TO_STRING)));
	}

	private void add(Object value) {
		if (value instanceof Map<?, ?> attributes) {
			if (attributes.get("beanRef") instanceof String name) {
				this.ownNames.add(name);
			}
			attributes.values().forEach(this::add);
		}
		else if (value instanceof Object[] values) {
			List.of(values).forEach(this::add);
		}
		else if (value instanceof String text) {
			EXPRESSION.matcher(PLACEHOLDER_OR_LITERAL.matcher(text).replaceAll(""))
				.results()
				.flatMap((expression) -> MEMBER.matcher(expression.group()).results())
				.forEach((found) -> this.references.add(new Reference(found.group(1), found.group(2))));
		}
	}

	private record Reference(String bean, String member) {
	}

}
