package io.quorumlock.docs;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;

/**
 * The attributes of all annotations, except for deprecated ones.
 */
final class AnnotationsPage {

	private static final Map<Class<?>, String> INTRODUCTIONS = Map.of(DistributedLock.class, """
			This annotation runs a method under a lock. For examples, see
			xref:locks.adoc[Locks].
			""", LeaderOnly.class, """
			This annotation runs a method only on the instance that leads a role. For examples, see
			xref:leaders.adoc[Leaders and listeners].
			""");

	private AnnotationsPage() {
	}

	static String text() {
		StringBuilder text = new StringBuilder();
		for (Class<?> annotation : List.of(DistributedLock.class, LeaderOnly.class)) {
			text.append("\n[#%s]\n== @%<s\n".formatted(annotation.getSimpleName()));
			text.append('\n').append(INTRODUCTIONS.get(annotation));
			table(text, annotation);
		}
		return text.append("""

				[#%s]
				== @%<s

				This annotation has no attributes. Put it on a test class, as xref:testing.adoc[Testing] shows.
				""".formatted(AutoConfigureTestLocks.class.getSimpleName())).toString();
	}

	private static void table(StringBuilder text, Class<?> annotation) {
		Map<String, String> meanings = Javadoc.attributes(annotation);
		text.append("\n[cols=\"2,2,3,5\",options=\"header\"]\n|===\n| Attribute | Type | Default | Meaning\n");
		Arrays.stream(annotation.getDeclaredMethods())
			.filter((attribute) -> !attribute.isAnnotationPresent(Deprecated.class))
			.sorted(Comparator.comparing(Method::getName))
			.map((attribute) -> new Row(attribute.getName(), attribute.getReturnType().getSimpleName(),
					attribute.getDefaultValue(), meaning(attribute, meanings.get(attribute.getName()))))
			.forEach((row) -> text.append(row.text()));
		text.append("|===\n");
	}

	private static String meaning(Method attribute, String text) {
		StringBuilder meaning = new StringBuilder(text);
		if (attribute.getDeclaringClass() == LeaderOnly.class && isEnumOfLocks(attribute.getReturnType())) {
			meaning.append(" The values are the same as for xref:#DistributedLock[@DistributedLock].");
		}
		else if (attribute.getReturnType().isEnum()) {
			Map<String, String> constants = Javadoc.constants(attribute.getReturnType());
			for (Object constant : attribute.getReturnType().getEnumConstants()) {
				meaning.append(" +\n`%s`: %s".formatted(constant, constants.get(constant.toString())));
			}
		}
		return meaning.toString();
	}

	private static boolean isEnumOfLocks(Class<?> type) {
		Method[] attributes = DistributedLock.class.getDeclaredMethods();
		return type.isEnum() && Arrays.stream(attributes).map(Method::getReturnType).anyMatch(type::equals);
	}

}
