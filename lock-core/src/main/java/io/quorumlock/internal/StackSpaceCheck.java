package io.quorumlock.internal;

/**
 * Checks that enough stack is left before a lock is taken, by recursing to the depth that
 * locking needs. If the stack is nearly full, the {@link StackOverflowError} occurs here,
 * where it does no harm. The same error during the bookkeeping of a lock, or during the
 * initialization of one of its classes, would leave a lock that nobody can release. This
 * class is internal.
 */
public final class StackSpaceCheck {

	/** The reserve while classes may still have to be loaded, which is about 80 kB. */
	private static final int FRAMES_WHEN_COLD = 1000;

	private static final int FRAMES_TO_ACQUIRE = 100;

	private static final int FRAMES_TO_JOIN = 16;

	/**
	 * After this many calls, all classes on the path of a lock are assumed to be loaded.
	 */
	private static final int COLD_CALLS = 1000;

	/**
	 * Deeper nesting may be a recursion in which no call has returned yet. The classes
	 * that release a lock may then not be loaded, so the large reserve applies.
	 */
	private static final int USUAL_DEPTH = 8;

	/**
	 * Values that make each frame large. The array is mutable, so the compiler has to
	 * keep the values that it has read on the stack during the recursive call.
	 */
	private static final long[] ballast = new long[8];

	/** Counts the first calls. It is not synchronized, because it need not be exact. */
	private static int calls;

	private StackSpaceCheck() {
	}

	/** Checks that the stack has room to acquire and release a lock. */
	public static void toAcquire() {
		require(FRAMES_TO_ACQUIRE);
	}

	/** Checks that the stack has room to join and leave an existing lease. */
	public static void toJoin() {
		require(FRAMES_TO_JOIN);
	}

	private static void require(int frames) {
		boolean isCold = calls < COLD_CALLS;
		if (descend((isCold || LeaseScope.depth() > USUAL_DEPTH) ? FRAMES_WHEN_COLD : frames) == 0 && isCold) {
			calls++;
		}
	}

	private static long descend(int frames) {
		if (frames == 0) {
			return 0;
		}
		long a = ballast[0];
		long b = ballast[1];
		long c = ballast[2];
		long d = ballast[3];
		long e = ballast[4];
		long f = ballast[5];
		long g = ballast[6];
		long h = ballast[7];

		return (((descend(frames - 1) * a + b) * c + d) * e + f) * g + h;
	}

}
