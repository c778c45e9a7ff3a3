package io.quorumlock.spring.method;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Collectors;

import org.springframework.util.ClassUtils;

/**
 * A mistake in the use of an annotation.
 *
 * @param where the annotated method
 * @param problem what is wrong, as a clause that follows the method's name
 * @param remedy what to do, as a sentence without its full stop
 */
public record InvalidAnnotation(String where, String problem, String remedy) {

	/**
	 * Begins the remedy for a method that lacks a store. The failure analysis then lists
	 * the supported stores.
	 */
	public static final String ADD_STORE = "Add a store for the locks and its client";

	public static InvalidAnnotation of(Class<?> type, Method method, String problem, String remedy) {
		return new InvalidAnnotation(describe(type, method), problem, remedy);
	}

	/**
	 * Returns a method as messages name it, such as
	 * {@code com.example.Orders.pay(String)}.
	 */
	public static String describe(Class<?> type, Method method) {
		String parameters = Arrays.stream(method.getParameterTypes())
			.map(Class::getSimpleName)
			.collect(Collectors.joining(", ", "(", ")"));
		return ClassUtils.getUserClass(type).getName() + "." + method.getName() + parameters;
	}

	@Override
	public String toString() {
		return this.where + ": " + this.problem + ". " + this.remedy;
	}

}
