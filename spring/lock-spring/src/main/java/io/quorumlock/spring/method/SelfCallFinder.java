package io.quorumlock.spring.method;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.quorumlock.LockScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Finds calls of an annotated method from within the same object, by reading the class
 * files. Such a call bypasses the proxy, so the method runs without its lock or role.
 */
public final class SelfCallFinder {

	private static final Logger logger = Loggers.get(SelfCallFinder.class);

	private final Class<?> type;

	/**
	 * The locks and roles that each annotated method needs. In all fields of this class,
	 * a method is identified by its name followed by its descriptor.
	 */
	private final Map<String, Set<String>> locks = new HashMap<>();

	/** For each method, the methods that call it on {@code this}. */
	private final Map<String, Set<String>> callers = new HashMap<>();

	/** The methods that no other class can call, because they are private. */
	private final Set<String> hidden = new HashSet<>();

	/** The methods that the compiler has generated, such as the bodies of lambdas. */
	private final Set<String> generated = new HashSet<>();

	/** The classes that have already been read. */
	private final Set<String> read = new HashSet<>();

	private SelfCallFinder(Class<?> type) {
		this.type = type;
	}

	/**
	 * Returns a message for each call on {@code this} in a class. A call is left out if
	 * the caller already holds the same lock or role.
	 */
	public static List<String> find(Class<?> type) {
		Class<?> source = ClassUtils.getUserClass(type);
		Set<Method> methods = AnnotatedMethods.of(source, DistributedLock.class);
		methods.addAll(AnnotatedMethods.of(source, LeaderOnly.class));
		return methods.isEmpty() ? List.of() : new SelfCallFinder(source).find(methods);
	}

	private List<String> find(Set<Method> methods) {
		methods.forEach((method) -> this.locks.put(method.getName() + Type.getMethodDescriptor(method), locks(method)));
		for (Class<?> each = this.type; each != null; each = each.getSuperclass()) {
			read(Type.getInternalName(each), false);
		}
		ClassUtils.getAllInterfacesForClassAsSet(this.type).forEach((each) -> read(Type.getInternalName(each), false));
		Set<String> found = new TreeSet<>();
		this.locks.forEach((method, needed) -> {
			for (String caller : callersInSource(method, new HashSet<>())) {
				if (!holds(caller, needed, new HashSet<>())) {
					found.add(this.type.getName() + "." + name(caller) + " calls " + name(method)
							+ " on 'this', so it runs without " + String.join(" and ", needed)
							+ ". Such a call bypasses the Spring proxy. Call it from another bean. For a lock, you "
							+ "can also use LockManager.execute");
				}
			}
		});
		return List.copyOf(found);
	}

	private Set<String> locks(Method method) {
		Set<String> held = new TreeSet<>();
		DistributedLock lock = AnnotationLookup.find(DistributedLock.class, this.type, method);
		if (lock != null) {
			held.add(((lock.scope() == LockScope.GLOBAL) ? "the global lock '" : "the lock '") + lock.name()
					+ (lock.key().isEmpty() ? "'" : "' for " + lock.key()));
		}
		LeaderOnly leader = AnnotationLookup.find(LeaderOnly.class, this.type, method);
		if (leader != null) {
			held.add("the role '" + (leader.role().isEmpty() ? LeaderOnly.DEFAULT_ROLE : leader.role()) + "'");
		}
		return held;
	}

	private Set<String> callersInSource(String method, Set<String> seen) {
		Set<String> found = new HashSet<>();
		for (String caller : this.callers.getOrDefault(method, Set.of())) {
			if (seen.add(caller)) {
				found.addAll(this.generated.contains(caller) ? callersInSource(caller, seen) : Set.of(caller));
			}
		}
		return found;
	}

	/**
	 * Returns whether a method always runs with the needed locks and roles, either
	 * through its own annotation or because it is private and all its callers hold them.
	 */
	private boolean holds(String method, Set<String> needed, Set<String> seen) {
		if (!seen.add(method) || this.locks.getOrDefault(method, Set.of()).containsAll(needed)) {
			return true;
		}
		Set<String> outer = callersInSource(method, new HashSet<>());
		return this.hidden.contains(method) && !outer.isEmpty()
				&& outer.stream().allMatch((caller) -> holds(caller, needed, seen));
	}

	private static String name(String method) {
		return method.substring(0, method.indexOf('(')) + "()";
	}

	private void read(String name, boolean isInner) {
		if (name.startsWith("java/") || !this.read.add(name)) {
			return;
		}
		try (InputStream bytes = this.type.getResourceAsStream("/" + name + ".class")) {
			if (bytes != null) {
				new ClassReader(bytes).accept(new Methods(name, isInner),
						ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
			}
		}
		catch (IOException | IllegalArgumentException ex) {
			logger.debug("Cannot read {}, so its calls are not checked", name, ex);
		}
	}

	/**
	 * Records the calls that the methods of a class make. A call in an anonymous class
	 * counts as a call of the enclosing method.
	 */
	private final class Methods extends ClassVisitor {

		private final String owner;

		private final boolean isInner;

		private @Nullable String enclosing;

		Methods(String owner, boolean isInner) {
			super(SpringAsmInfo.ASM_VERSION);
			this.owner = owner;
			this.isInner = isInner;
		}

		@Override
		public void visitOuterClass(String outer, @Nullable String name, @Nullable String descriptor) {
			this.enclosing = (this.isInner && name != null) ? name + descriptor : null;
		}

		@Override
		public void visitInnerClass(String name, @Nullable String outer, @Nullable String simpleName, int access) {
			if (!this.isInner && name.startsWith(this.owner + "$")
					&& (outer == null || (access & Opcodes.ACC_STATIC) == 0)) {
				read(name, true);
			}
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
			boolean isGenerated = (access & Opcodes.ACC_SYNTHETIC) != 0 || (isStatic && name.contains("$"));
			String method = this.isInner
					? Objects.requireNonNullElse(this.enclosing,
							this.owner.substring(this.owner.lastIndexOf('$') + 1) + "." + name + descriptor)
					: name + descriptor;
			if (!this.isInner && isGenerated && !SelfCallFinder.this.locks.containsKey(method)) {
				SelfCallFinder.this.generated.add(method);
			}
			if (!this.isInner && (access & Opcodes.ACC_PRIVATE) != 0) {
				SelfCallFinder.this.hidden.add(method);
			}
			return new SelfCallVisitor(!this.isInner && (!isStatic || isGenerated),
					(called) -> SelfCallFinder.this.callers.computeIfAbsent(called, (first) -> new HashSet<>())
						.add(method));
		}

	}

}
