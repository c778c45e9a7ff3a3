package io.quorumlock.spring.method;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Finds the calls that one method makes on {@code this}. The visitor simulates the
 * operand stack, and tracks which slots hold {@code this}. The type of the receiver would
 * not be enough, because a field of the same type may hold the bean's proxy.
 */
final class SelfCallVisitor extends MethodVisitor {

	/**
	 * How much each opcode without operands changes the size of the stack (JVMS, chapter
	 * 6). The opcode is the index, and the digit is the change plus 4.
	 */
	private static final String GROWTH = "455555555665556644444444444444444444444444444434343333444444444444"
			+ "444444444444410101111325556664323232323232323232324444333333323232"
			+ "4545334455343444133114444444444444444444444444444444444444444433";

	private final boolean firstIsThis;

	private final Consumer<String> calls;

	/** The stack at the target of each jump that has been seen. */
	private final Map<Label, List<Boolean>> jumps = new HashMap<>();

	/** For each slot of the operand stack, whether it holds {@code this}. */
	private List<Boolean> stack = new ArrayList<>();

	/**
	 * Creates a visitor.
	 * @param firstIsThis whether local variable 0 holds {@code this}
	 * @param calls receives the name and descriptor of each method that is called on
	 * {@code this}
	 */
	SelfCallVisitor(boolean firstIsThis, Consumer<String> calls) {
		super(SpringAsmInfo.ASM_VERSION);
		this.firstIsThis = firstIsThis;
		this.calls = calls;
	}

	@Override
	public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
		// Compilers also pass 'this' to static methods that they generate, which have a $
		// in their name
		if (invoke(descriptor, opcode != Opcodes.INVOKESTATIC)
				&& (opcode != Opcodes.INVOKESTATIC || name.contains("$"))) {
			this.calls.accept(name + descriptor);
		}
	}

	@Override
	public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
		if (invoke(descriptor, false) && arguments.length > 1 && arguments[1] instanceof Handle target) {
			this.calls.accept(target.getName() + target.getDesc());
		}
	}

	/**
	 * Applies a call to the stack, and returns whether its receiver or first argument is
	 * {@code this}.
	 */
	private boolean invoke(String descriptor, boolean hasReceiver) {
		int sizes = Type.getArgumentsAndReturnSizes(descriptor);
		boolean isOnThis = pop((sizes >> 2) - (hasReceiver ? 0 : 1));
		grow(sizes & 3);
		return isOnThis;
	}

	@Override
	public void visitVarInsn(int opcode, int variable) {
		if (opcode == Opcodes.ALOAD) {
			this.stack.add(variable == 0 && this.firstIsThis);
			return;
		}
		grow(switch (opcode) {
			case Opcodes.ILOAD, Opcodes.FLOAD -> 1;
			case Opcodes.LLOAD, Opcodes.DLOAD -> 2;
			case Opcodes.LSTORE, Opcodes.DSTORE -> -2;
			default -> -1;
		});
	}

	@Override
	public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
		int size = Type.getType(descriptor).getSize();
		pop((opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD) ? 1 : 0);
		if (opcode == Opcodes.GETFIELD && name.equals("this$0")) {
			this.stack.add(true);
		}
		else {
			grow((opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) ? size : -size);
		}
	}

	@Override
	public void visitInsn(int opcode) {
		grow(GROWTH.charAt(opcode) - '4');
	}

	@Override
	public void visitIntInsn(int opcode, int operand) {
		grow((opcode == Opcodes.NEWARRAY) ? 0 : 1);
	}

	@Override
	public void visitLdcInsn(Object value) {
		grow((value instanceof Long || value instanceof Double) ? 2 : 1);
	}

	@Override
	public void visitTypeInsn(int opcode, String type) {
		grow((opcode == Opcodes.NEW) ? 1 : 0);
	}

	@Override
	public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
		grow(1 - dimensions);
	}

	@Override
	public void visitJumpInsn(int opcode, Label target) {
		boolean comparesTwo = opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE;
		jump(comparesTwo ? 2 : (opcode == Opcodes.GOTO) ? 0 : 1, target);
	}

	@Override
	public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
		jump(1, otherwise);
		jump(0, targets);
	}

	@Override
	public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
		visitTableSwitchInsn(0, 0, otherwise, targets);
	}

	private void jump(int operands, Label... targets) {
		pop(operands);
		for (Label target : targets) {
			this.jumps.put(target, new ArrayList<>(this.stack));
		}
	}

	@Override
	public void visitLabel(Label label) {
		this.stack = this.jumps.getOrDefault(label, this.stack);
	}

	private void grow(int size) {
		pop(-size);
		for (int i = 0; i < size; i++) {
			this.stack.add(false);
		}
	}

	private boolean pop(int size) {
		boolean lastIsThis = false;
		for (int i = 0; i < size; i++) {
			lastIsThis = !this.stack.isEmpty() && this.stack.remove(this.stack.size() - 1);
		}
		return lastIsThis;
	}

}
