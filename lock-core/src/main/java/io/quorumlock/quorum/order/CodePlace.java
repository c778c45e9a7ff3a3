package io.quorumlock.quorum.order;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.Iterator;

import io.quorumlock.internal.LibraryRequest;
import org.jspecify.annotations.Nullable;

/**
 * The place in the application's code that requests a lock. Most places are never shown,
 * so the text is made only on demand.
 *
 * @param method the annotated method, or {@code null} if code has called the lock manager
 * @param caller the application's innermost frame, or {@code null} if there is none
 * @param thread the name of the thread, which is shown if nothing else is known
 */
public record CodePlace(@Nullable Method method, @Nullable StackFrame caller, String thread) {

	private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	/** Returns the place of the request that this thread is making. */
	static CodePlace here() {
		Method method = LibraryRequest.method();
		return WALKER.walk((frames) -> new CodePlace(method, caller(frames.iterator(), method != null),
				Thread.currentThread().getName()));
	}

	/**
	 * Finds the application's code that has made this thread's innermost call to a class.
	 * @return a text such as {@code at com.example.Bank.book(Bank.java:7)}, or
	 * {@code null} if there is no such call, or if only frameworks have made it
	 */
	public static @Nullable String ofCallTo(Class<?> callee) {
		StackFrame caller = WALKER.walk(
				(frames) -> caller(frames.dropWhile((frame) -> frame.getDeclaringClass() != callee).iterator(), false));
		return (caller != null) ? at(caller) : null;
	}

	private static @Nullable StackFrame caller(Iterator<StackFrame> frames, boolean isMethodKnown) {
		// The frames between an advice chain and its proxy are aspects, not callers
		boolean inAdvice = false;
		while (frames.hasNext()) {
			StackFrame frame = frames.next();
			FrameKind kind = FrameKind.of(frame.getDeclaringClass());
			if (kind == FrameKind.APPLICATION && !inAdvice) {
				return frame;
			}
			if (kind == FrameKind.COROUTINE_START && isMethodKnown) {
				// The frames below only run the dispatcher
				return null;
			}
			inAdvice = kind == FrameKind.ADVICE_CHAIN || (inAdvice && kind != FrameKind.PROXY);
		}
		return null;
	}

	@Override
	public String toString() {
		if (this.method == null) {
			return (this.caller != null) ? at(this.caller) : "on thread '" + this.thread + "'";
		}
		String in = "in " + this.method.getDeclaringClass().getName() + "." + this.method.getName() + "()";
		return (this.caller != null) ? in + ", called " + at(this.caller) : in;
	}

	/** Writes a frame as a stack trace does, so that an IDE makes a link of it. */
	private static String at(StackFrame frame) {
		return "at " + new StackTraceElement(frame.getClassName(), frame.getMethodName(), frame.getFileName(),
				frame.getLineNumber());
	}

}
