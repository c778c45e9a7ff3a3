package io.quorumlock.spring.lock.key;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.core.ResolvableType;

/**
 * The variables of a key expression: the arguments by their names, and by position as
 * {@code p0} or {@code a0}.
 */
final class KeyVariables {

	private static final ParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();

	private final Map<String, Integer> positions = new HashMap<>();

	private final Class<?> type;

	private final Method method;

	private final boolean named;

	KeyVariables(Class<?> type, Method method, Method annotated) {
		this.type = type;
		this.method = method;
		for (int i = 0; i < method.getParameterCount(); i++) {
			this.positions.put("p" + i, i);
			this.positions.put("a" + i, i);
		}
		boolean own = add(method);
		this.named = (!annotated.equals(method) && add(annotated)) || own;
	}

	private boolean add(Method declaration) {
		@Nullable String @Nullable [] names = NAMES.getParameterNames(declaration);
		for (int i = 0; names != null && i < names.length; i++) {
			String name = names[i];
			if (name != null) {
				this.positions.put(name, i);
			}
		}
		return names != null;
	}

	@Nullable Integer position(String variable) {
		return this.positions.get(variable);
	}

	ResolvableType type(String variable) {
		Integer position = this.positions.get(variable);
		if (position != null) {
			return ResolvableType.forMethodParameter(this.method, position, this.type);
		}
		return variable.equals("root") ? ResolvableType.forClass(KeyRoot.class) : ResolvableType.NONE;
	}

	String describe() {
		if (this.positions.isEmpty()) {
			return "The method has no arguments, so remove the key, or add a parameter";
		}
		StringBuilder text = new StringBuilder("Use one of ");
		new TreeSet<>(this.positions.keySet()).forEach((name) -> text.append('#').append(name).append(", "));
		text.append("#root");
		return this.named ? text.toString() : text + "; for the names of the arguments compile with '-parameters'";
	}

}
