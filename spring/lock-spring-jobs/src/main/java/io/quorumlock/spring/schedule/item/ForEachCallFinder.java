package io.quorumlock.spring.schedule.item;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.quorumlock.job.Jobs;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** Finds out from the bytecode of a method whether it calls {@link Jobs#forEach}. */
final class ForEachCallFinder {

	private ForEachCallFinder() {
	}

	/**
	 * Returns whether a method calls {@code forEach}, either directly or through other
	 * methods of the same class.
	 */
	static boolean isIn(Method method) {
		Class<?> type = method.getDeclaringClass();
		MultiValueMap<String, String> calls = new LinkedMultiValueMap<>();
		try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			new ClassReader(code).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
						String[] exceptions) {
					return callsOf((called) -> calls.add(Type.getInternalName(type) + "." + name + descriptor, called));
				}

			}, ClassReader.SKIP_DEBUG);
		}
		catch (IOException | IllegalArgumentException ex) {
			// The class file cannot be read. The job is then discovered at its first call
			// of forEach()
		}
		Deque<String> reached = new ArrayDeque<>(
				List.of(Type.getInternalName(type) + "." + method.getName() + Type.getMethodDescriptor(method)));
		while (!reached.isEmpty() && !reached.element().startsWith(Type.getInternalName(Jobs.class) + ".forEach(")) {
			reached.addAll(Objects.requireNonNullElse(calls.remove(reached.remove()), List.of()));
		}
		return !reached.isEmpty();
	}

	private static MethodVisitor callsOf(Consumer<String> calls) {
		return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
				calls.accept(owner + "." + name + descriptor);
			}

		};
	}

}
