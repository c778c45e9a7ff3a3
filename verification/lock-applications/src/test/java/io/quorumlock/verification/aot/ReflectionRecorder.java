package io.quorumlock.verification.aot;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Loads the class path once more, and records what the library uses by reflection,
 * directly or through Spring's utilities. Spring's {@code RuntimeHintsAgent} does not see
 * the components of records, and needs a JVM of its own.
 */
public final class ReflectionRecorder extends URLClassLoader {

	private static final Set<String> UTILITIES = Set.of("org.springframework.util.ClassUtils",
			"org.springframework.util.ReflectionUtils", "org.springframework.beans.BeanUtils",
			"org.springframework.aop.framework.ProxyFactory", "org.springframework.aop.framework.JdkDynamicAopProxy");

	private final Set<Use> uses = ConcurrentHashMap.newKeySet();

	ReflectionRecorder(Path generated) throws IOException {
		super(new URL[] { generated.toUri().toURL() }, getPlatformClassLoader());
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
			if (!entry.isEmpty()) {
				addURL(Path.of(entry).toUri().toURL());
			}
		}
	}

	Set<Use> uses() {
		return Set.copyOf(this.uses);
	}

	/** Called by the rewritten classes. */
	public static void record(Object subject, String operation) {
		Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> frames.skip(1).filter((frame) -> !UTILITIES.contains(frame.getClassName())).findFirst())
			.orElseThrow()
			.getDeclaringClass();
		if (subject != null && isOurs(caller.getName())
				&& caller.getClassLoader() instanceof ReflectionRecorder recorder) {
			recorder.uses.add(new Use(caller.getSimpleName(), operation, resolve(subject, operation, caller)));
		}
	}

	private static Object resolve(Object subject, String operation, Class<?> caller) {
		if (subject instanceof String resource && !resource.contains("/")) {
			return ClassUtils.addResourcePathToPackagePath(caller, resource);
		}
		return operation.equals("newProxyInstance") ? subject.getClass() : subject;
	}

	/** The names of the classes that Spring generates contain these signs. */
	private static boolean isOurs(String name) {
		return name.startsWith("io.quorumlock.") && !name.contains("$$") && !name.contains("__");
	}

	@Override
	protected Class<?> findClass(String name) throws ClassNotFoundException {
		if (name.equals(ReflectionRecorder.class.getName())) {
			return ReflectionRecorder.class;
		}
		if (!isOurs(name) && !UTILITIES.contains(name)) {
			return super.findClass(name);
		}
		try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
			ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
			new ClassReader(file).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION, writer) {

				@Override
				public MethodVisitor visitMethod(int access, String method, String descriptor, String signature,
						String[] exceptions) {
					return new Rewriter(super.visitMethod(access, method, descriptor, signature, exceptions));
				}

			}, 0);
			byte[] bytes = writer.toByteArray();
			return defineClass(name, bytes, 0, bytes.length);
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

	/** A reflective operation, with the class, member or resource that it concerns. */
	record Use(String caller, String operation, Object subject) {
	}

	private static final class Rewriter extends MethodVisitor implements Opcodes {

		Rewriter(MethodVisitor next) {
			super(SpringAsmInfo.ASM_VERSION, next);
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
			String call = owner.replaceFirst("^java/lang/(reflect/)?", "") + "." + name;
			if (call.equals("Method.invoke")) {
				record(name, DUP2_X1, POP2, DUP_X2);
			}
			else if (call.equals("Field.get") || call.equals("Constructor.newInstance")) {
				record(name, DUP2, POP);
			}
			else if (call.matches("Class\\.get(RecordComponents|(Declared)?(Method|Field|Constructor)s)")
					|| call.matches("Class(Loader)?\\.getResource(AsStream)?")) {
				record(name, DUP);
			}
			super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
			if (call.matches("Class\\.(forName|get(Declared)?(Method|Field|Constructor))|Proxy\\.newProxyInstance")) {
				record(name, DUP);
			}
		}

		/** Records the operand that the instructions copy to the top of the stack. */
		private void record(String operation, int... instructions) {
			for (int instruction : instructions) {
				visitInsn(instruction);
			}
			visitLdcInsn(operation);
			super.visitMethodInsn(INVOKESTATIC, Type.getInternalName(ReflectionRecorder.class), "record",
					"(Ljava/lang/Object;Ljava/lang/String;)V", false);
		}

	}

}
