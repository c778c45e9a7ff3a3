package io.quorumlock.compatibility;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.Attribute;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.RecordComponentVisitor;
import org.springframework.asm.Type;
import org.springframework.asm.TypePath;

/**
 * Reduces class files to the signatures that programs may use: no code, no annotations,
 * nothing internal.
 */
final class Signatures {

	private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;

	private final Offered offered;

	private final SortedMap<String, byte[]> entries = new TreeMap<>();

	private final Set<String> leaks = new TreeSet<>();

	Signatures(Offered offered) {
		this.offered = offered;
	}

	void add(byte[] file) {
		ClassReader reader = new ClassReader(file);
		Reduction reduction = new Reduction();
		if (this.offered.hasType(Type.getObjectType(reader.getClassName()).getClassName())) {
			reader.accept(reduction, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
			if (reduction.visible) {
				this.entries.put(reader.getClassName() + ".class", reduction.writer.toByteArray());
			}
		}
	}

	/** Members that need an internal type. */
	Set<String> leaks() {
		return this.leaks;
	}

	/**
	 * Writes the same bytes for the same classes. Nothing is compressed, as that depends
	 * on the JDK.
	 */
	void write(Path jar) throws IOException {
		try (OutputStream file = Files.newOutputStream(jar); ZipOutputStream zip = new ZipOutputStream(file)) {
			zip.setMethod(ZipOutputStream.STORED);
			for (Map.Entry<String, byte[]> each : this.entries.entrySet()) {
				ZipEntry entry = new ZipEntry(each.getKey());
				CRC32 checksum = new CRC32();
				checksum.update(each.getValue());
				entry.setCrc(checksum.getValue());
				entry.setSize(each.getValue().length);
				entry.setLastModifiedTime(FileTime.fromMillis(0));
				zip.putNextEntry(entry);
				zip.write(each.getValue());
			}
		}
	}

	private final class Reduction extends ClassVisitor {

		private final ClassWriter writer = new ClassWriter(0);

		private String type = "";

		private boolean visible;

		private Reduction() {
			super(Opcodes.ASM9);
			this.cv = this.writer;
		}

		@Override
		public void visit(int version, int access, String name, String signature, String superName,
				String[] interfaces) {
			this.type = Type.getObjectType(name).getClassName();
			this.visible = (access & VISIBLE) != 0;
			super.visit(version, access, name, signature, superName, interfaces);
		}

		@Override
		public void visitInnerClass(String name, String outerName, String innerName, int access) {
			if (name.equals(this.type.replace('.', '/'))) {
				this.visible = (access & VISIBLE) != 0;
			}
			if (outerName != null && (access & VISIBLE) != 0) {
				super.visitInnerClass(name, outerName, innerName, access);
			}
		}

		@Override
		public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
			if (isOffered(access, name, Type.getType(descriptor))) {
				super.visitField(access, name, descriptor, signature, null);
			}
			return null;
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
				String[] exceptions) {
			if (isOffered(access, name, Type.getMethodType(descriptor))) {
				super.visitMethod(access, name, descriptor, signature, exceptions);
			}
			return null;
		}

		private boolean isOffered(int access, String name, Type descriptor) {
			boolean method = descriptor.getSort() == Type.METHOD;
			Type[] parameters = method ? descriptor.getArgumentTypes() : new Type[0];
			if ((access & VISIBLE) == 0 || (access & Opcodes.ACC_SYNTHETIC) != 0
					|| !Signatures.this.offered.hasMember(this.type, name, parameters)) {
				return false;
			}
			Stream.concat(Arrays.stream(parameters), Stream.of(method ? descriptor.getReturnType() : descriptor))
				.filter((type) -> !Signatures.this.offered.isUsable(type))
				.forEach((type) -> Signatures.this.leaks.add(this.type + " " + name + ": " + type.getClassName()));
			return true;
		}

		@Override
		public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
			return null;
		}

		@Override
		public AnnotationVisitor visitTypeAnnotation(int reference, TypePath path, String descriptor, boolean visible) {
			return null;
		}

		@Override
		public RecordComponentVisitor visitRecordComponent(String name, String descriptor, String signature) {
			return null;
		}

		@Override
		public void visitPermittedSubclass(String permittedSubclass) {
		}

		@Override
		public void visitNestHost(String nestHost) {
		}

		@Override
		public void visitNestMember(String nestMember) {
		}

		@Override
		public void visitAttribute(Attribute attribute) {
		}

	}

}
