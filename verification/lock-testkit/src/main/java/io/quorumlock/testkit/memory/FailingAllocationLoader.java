package io.quorumlock.testkit.memory;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.regex.Pattern;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Loads the library and its tests a second time, and makes the library ask
 * {@link Allocations} wherever it needs memory: for an object, an array, a capturing
 * lambda, a string, or in a collection, stream or future of the JDK.
 */
public final class FailingAllocationLoader extends ClassLoader {

	private static final Pattern ALLOCATING_CALLS = Pattern.compile("""
			java/util/(concurrent/)?\\w*(Set|Queue|Deque)\\.add
			| java/util/(concurrent/)?\\w*Map\\.(put|computeIfAbsent)
			| java/util/\\w+\\.(copyOf|stream|iterator) | java/util/Optional\\.(of|map)
			| java/util/concurrent/Complet\\w+\\.(then\\w+|when\\w+|handle|copy|allOf|failedFuture)
			| java/util/concurrent/\\w*Executor\\w*\\.(execute|schedule)""", Pattern.COMMENTS);

	private FailingAllocationLoader(ClassLoader parent) {
		super(parent);
	}

	/**
	 * Creates an object of a class that is loaded a second time.
	 * @param type a public class with a constructor without parameters
	 * @return the object, which the caller can use through an interface of the JDK
	 */
	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	public static <T> T create(Class<? extends T> type) {
		try {
			return (T) new FailingAllocationLoader(type.getClassLoader()).loadClass(type.getName())
				.getConstructor()
				.newInstance();
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!name.startsWith("io.quorumlock.") || name.startsWith("io.quorumlock.testkit.")) {
			return super.loadClass(name, resolve);
		}
		Class<?> loaded = findLoadedClass(name);
		return (loaded != null) ? loaded : findClass(name);
	}

	@Override
	protected Class<?> findClass(String name) throws ClassNotFoundException {
		URL file = getResource(name.replace('.', '/') + ".class");
		if (file == null) {
			throw new ClassNotFoundException(name);
		}
		try (InputStream in = file.openStream()) {
			boolean isOfTests = file.getPath().contains("/test-classes/") || file.getPath().contains("-tests.jar!");
			byte[] code = isOfTests ? in.readAllBytes() : instrument(in.readAllBytes());
			return defineClass(name, code, 0, code.length);
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

	private static byte[] instrument(byte[] code) {
		ClassWriter writer = new ClassWriter(0);
		new ClassReader(code).accept(new ClassVisitor(Opcodes.ASM9, writer) {

			@Override
			public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
					String[] exceptions) {
				return new Asking(super.visitMethod(access, name, descriptor, signature, exceptions));
			}

		}, 0);
		return writer.toByteArray();
	}

	private static final class Asking extends MethodVisitor {

		Asking(MethodVisitor next) {
			super(Opcodes.ASM9, next);
		}

		/**
		 * Asks afterwards, because a stack map frame may refer to the place of a
		 * {@code new}.
		 */
		@Override
		public void visitTypeInsn(int opcode, String type) {
			super.visitTypeInsn(opcode, type);
			if (opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY) {
				ask();
			}
		}

		@Override
		public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
			if (!descriptor.startsWith("()") && !bootstrap.getOwner().endsWith("/ObjectMethods")) {
				ask();
			}
			super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
			if (ALLOCATING_CALLS.matcher(owner + "." + name).matches()) {
				ask();
			}
			super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
		}

		private void ask() {
			super.visitMethodInsn(Opcodes.INVOKESTATIC, Allocations.class.getName().replace('.', '/'), "next", "()V",
					false);
		}

	}

}
