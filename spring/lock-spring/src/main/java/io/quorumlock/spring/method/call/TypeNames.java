package io.quorumlock.spring.method.call;

import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Recognizes the types of optional libraries without loading them. */
final class TypeNames {

	private final Set<String> names;

	TypeNames(String... names) {
		this.names = Set.of(names);
	}

	/** Returns whether a type or one of its supertypes has one of the names. */
	boolean include(@Nullable Class<?> type) {
		if (type == null) {
			return false;
		}
		for (Class<?> implemented : type.getInterfaces()) {
			if (include(implemented)) {
				return true;
			}
		}
		return this.names.contains(type.getName()) || include(type.getSuperclass());
	}

}
