package io.quorumlock.spring.lock.key;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.support.ReflectivePropertyAccessor;
import org.springframework.util.ClassUtils;

/**
 * Checks a path such as {@code #order.customer.id} against the declared types, so that a
 * misspelled property is found at startup.
 */
final class KeyPathCheck extends ReflectivePropertyAccessor {

	private static final KeyPathCheck READER = new KeyPathCheck();

	private KeyPathCheck() {
	}

	/**
	 * Returns the type at the end of a path, or {@link ResolvableType#NONE} if the
	 * declared types do not tell.
	 * @throws IllegalArgumentException if a property or method certainly does not exist
	 */
	static ResolvableType check(CompoundExpression path, ResolvableType start) {
		ResolvableType type = start;
		for (int i = 1; i < path.getChildCount(); i++) {
			Class<?> owner = type.resolve();
			if (owner == null || type.getType() instanceof TypeVariable) {
				return ResolvableType.NONE;
			}
			ResolvableType next = READER.next(ClassUtils.resolvePrimitiveIfNecessary(owner), path.getChild(i));
			if (next == null) {
				refuse(owner, path.getChild(i));
				return ResolvableType.NONE;
			}
			type = next;
		}
		return type;
	}

	/**
	 * Returns the type of a property or method, or {@code null} if the owner has none of
	 * that name.
	 */
	private @Nullable ResolvableType next(Class<?> owner, SpelNode step) {
		if (step instanceof PropertyOrFieldReference property) {
			Method getter = findGetterForProperty(property.getName(), owner, false);
			if (getter != null) {
				return ResolvableType.forMethodReturnType(getter, owner);
			}
			Field field = findField(property.getName(), owner, false);
			return (field != null) ? ResolvableType.forField(field, owner) : null;
		}
		if (step instanceof MethodReference reference) {
			List<Method> methods = Arrays.stream(owner.getMethods())
				.filter((method) -> method.getName().equals(reference.getName()) && !method.isBridge())
				.toList();
			if (methods.size() == 1) {
				return ResolvableType.forMethodReturnType(methods.get(0), owner);
			}
			return methods.isEmpty() ? null : ResolvableType.NONE;
		}
		return ResolvableType.NONE;
	}

	private static void refuse(Class<?> owner, SpelNode step) {
		// The argument may be of a subclass that has the member, or an Optional whose
		// content has it
		boolean open = Modifier.isAbstract(owner.getModifiers()) || owner == Object.class || owner == Optional.class;
		if (!open) {
			String name = (step instanceof MethodReference method) ? method.getName() + "()" : step.toStringAST();
			throw WrongKeyException.unknownMember(ClassUtils.getShortName(owner), name);
		}
	}

}
