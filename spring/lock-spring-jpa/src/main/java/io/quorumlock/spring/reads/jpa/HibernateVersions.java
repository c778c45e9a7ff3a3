package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Method;

import org.hibernate.jpa.event.spi.CallbackType;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Asks Hibernate what each of its versions answers through another public method. If no
 * such method is found, the answer is the one that cannot lose an update.
 */
final class HibernateVersions {

	private HibernateVersions() {
	}

	/** Returns {@code false} for an entity with {@code @DynamicUpdate}, for example. */
	static boolean updatesWholeRows(EntityPersister type) {
		return Boolean.FALSE.equals(ask(type, "isDynamicUpdate"));
	}

	/** Returns whether a column whose value is {@code null} gets its default. */
	static boolean insertsDynamically(EntityPersister type) {
		return Boolean.TRUE.equals(ask(type, "isDynamicInsert"));
	}

	private static @Nullable Object ask(EntityPersister type, String name) {
		Object answer = call(type, name);
		return (answer != null) ? answer : call(call(type, "getEntityMetamodel"), name);
	}

	/** Also finds the methods of entity listeners, including those in {@code orm.xml}. */
	static boolean hasPostLoadMethods(EntityPersister type) {
		Object found = call(call(type, "getEntityCallbacks"), "hasRegisteredCallbacks", CallbackType.POST_LOAD);
		if (found == null) {
			found = call(call(type.getFactory().getEventEngine(), "getCallbackRegistry"), "hasRegisteredCallbacks",
					type.getMappedClass(), CallbackType.POST_LOAD);
		}
		return !Boolean.FALSE.equals(found);
	}

	/** Returns {@code null} if the target is {@code null}, or lacks the method. */
	private static @Nullable Object call(@Nullable Object target, String name, Object... arguments) {
		if (target == null) {
			return null;
		}
		Method method = ReflectionUtils.findMethod(target.getClass(), name, (Class<?>[]) null);
		if (method == null || method.getParameterCount() != arguments.length) {
			return null;
		}
		return ReflectionUtils.invokeMethod(ClassUtils.getPubliclyAccessibleMethodIfPossible(method, target.getClass()),
				target, arguments);
	}

}
