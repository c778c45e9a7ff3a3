package io.quorumlock.spring.leader;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;

import io.quorumlock.annotation.LeaderOnly;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Finds out whether the author of a method wrote {@code onFollower} or left it at its
 * default. Reflection cannot tell {@code onFollower = SKIP} from the default, so this
 * reads the class file. If that is not possible, the attribute counts as not written,
 * which is the safe answer for a listener.
 */
final class ExplicitOnFollowerDetector extends ClassVisitor {

	private final @Nullable Method method;

	private boolean written;

	private ExplicitOnFollowerDetector(@Nullable Method method) {
		super(SpringAsmInfo.ASM_VERSION);
		this.method = method;
	}

	static boolean hasOnFollower(Class<?> type, Method method) {
		MergedAnnotation<LeaderOnly> own = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.get(LeaderOnly.class);
		MergedAnnotation<LeaderOnly> annotation = own.isPresent() ? own
				: MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY).get(LeaderOnly.class);
		MergedAnnotation<?> composed = annotation.getMetaSource();
		Object source = (composed != null) ? composed.getType() : annotation.getSource();
		if (source instanceof Method annotated) {
			return new ExplicitOnFollowerDetector(annotated).read(annotated.getDeclaringClass());
		}
		return source instanceof Class<?> annotated && new ExplicitOnFollowerDetector(null).read(annotated);
	}

	private boolean read(Class<?> type) {
		try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			if (file != null) {
				new ClassReader(file).accept(this, ClassReader.SKIP_CODE);
			}
			return this.written;
		}
		catch (IOException | IllegalArgumentException ex) {
			return false;
		}
	}

	@Override
	public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
		return (this.method == null) ? attributesOf(descriptor) : null;
	}

	@Override
	public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
			String @Nullable [] exceptions) {
		if (this.method == null || !name.equals(this.method.getName())
				|| !descriptor.equals(Type.getMethodDescriptor(this.method))) {
			return null;
		}
		return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
				return attributesOf(annotation);
			}

		};
	}

	private @Nullable AnnotationVisitor attributesOf(String annotation) {
		if (!annotation.equals(Type.getDescriptor(LeaderOnly.class))) {
			return null;
		}
		return new AnnotationVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public void visitEnum(String name, String descriptor, String value) {
				ExplicitOnFollowerDetector.this.written |= name.equals("onFollower");
			}

		};
	}

}
