package io.quorumlock;

/**
 * Lets a {@link StackOverflowError} come before a lock is taken. Within the bookkeeping
 * of a lock, or while one of its classes is initialized, it would leave a lock that
 * nobody can release. Internal.
 */
public final class StackReserve {

	/** About 80 kB, for classes that have yet to be loaded. */
	private static final int FRAMES_WHEN_COLD = 1000;

	private static final int FRAMES_TO_ACQUIRE = 100;

	private static final int FRAMES_TO_JOIN = 16;

	private static final int COLD_CALLS = 1000;

	/**
	 * Calls that are nested deeper may be a recursion, in which nothing has ended yet.
	 */
	private static final int USUAL_DEPTH = 8;

	/** Could change, so the compiler has to keep what was read on the stack. */
	private static final long[] ballast = new long[8];

	/** Need not be exact. */
	private static int calls;

	private StackReserve() {
	}

	/** Makes sure that the caller can acquire a lock, and release it. */
	public static void toAcquire() {
		require(FRAMES_TO_ACQUIRE);
	}

	/** Makes sure that the caller can use a lease that is there, and leave it. */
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
