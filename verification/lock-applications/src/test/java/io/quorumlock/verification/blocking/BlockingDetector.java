package io.quorumlock.verification.blocking;

import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.netty.util.concurrent.FastThreadLocalThread;
import reactor.blockhound.BlockHound;

/**
 * Records what could block the engine's thread. BlockHound reports the calls that wait,
 * and the application's code reports itself with {@link #mayBlock()}.
 */
final class BlockingDetector {

	/** The JVM needs these options. */
	static final List<String> OPTIONS = List.of("-XX:+AllowRedefinitionToAddDeleteMethods",
			"-Djdk.attach.allowAttachSelf=true");

	/** The frames under which a wait is short, whatever the servers and the log do. */
	private static final Pattern HARMLESS = Pattern.compile("""
			# The first use of a class, which may read its script from the same jar
			java.lang.ClassLoader.loadClass | io.quorumlock.redis.script.LeaseScript.read
			# The JDK reads its own settings and certificates once
			| sun\\..*\\.<clinit> | sun.security.ssl.TrustStoreManager.getTrustedCerts
			# Netty reads a setting of the kernel once, before its first connection
			| io.netty.util.NetUtil.<clinit>
			# The queues of executors, whose locks nobody holds while waiting for anything else
			| java.util.concurrent.(Scheduled)?ThreadPoolExecutor(\\$DelayedWorkQueue)?.(offer|remove|addWorker)
			| java.util.concurrent.(Array|Linked)BlockingQueue.offer
			# Reads /dev/urandom
			| java.security.SecureRandom.nextBytes""", Pattern.COMMENTS);

	private static final Set<String> findings = ConcurrentHashMap.newKeySet();

	private BlockingDetector() {
	}

	static void install() {
		BlockHound.builder()
			.nonBlockingThreadPredicate((others) -> (thread) -> thread.getName().startsWith("lock-"))
			.markAsBlocking("java.net.InetAddress", "getAddressesFromNameService",
					"(Ljava/lang/String;)[Ljava/net/InetAddress;")
			.blockingMethodCallback((method) -> blocked())
			.install();
	}

	private static void blocked() {
		List<String> frames = frames();
		// On a database, the engine's thread is whichever thread runs its tasks
		boolean isEngine = Thread.currentThread() instanceof FastThreadLocalThread
				|| frames.stream().anyMatch((frame) -> frame.startsWith("io.quorumlock.time.EngineTaskRunner."));
		if (isEngine && frames.stream().noneMatch(HARMLESS.asMatchPredicate())) {
			findings.add("The engine's thread blocks in " + String.join(" < ", frames));
		}
	}

	/** Stands for code of the application, which is free to wait. */
	static void mayBlock() {
		// Holds at any speed: it only makes BlockHound look at the thread
		LockSupport.parkNanos(1);
	}

	/**
	 * Stands for an appender. While it waits, the engine's thread would wait too for any
	 * monitor of the library that the current thread holds.
	 */
	static void logs() {
		mayBlock();
		long[] thread = { Thread.currentThread().threadId() };
		for (MonitorInfo monitor : ManagementFactory.getThreadMXBean().getThreadInfo(thread, true, false)[0]
			.getLockedMonitors()) {
			if (monitor.getClassName().startsWith("io.quorumlock.")) {
				findings.add("A thread logs while it holds " + monitor.getClassName() + " in "
						+ String.join(" < ", frames()));
			}
		}
	}

	private static List<String> frames() {
		return Arrays.stream(new Throwable().getStackTrace())
			.map((frame) -> frame.getClassName() + "." + frame.getMethodName())
			.filter((frame) -> !frame.startsWith(BlockingDetector.class.getName())
					&& !frame.startsWith("reactor.blockhound."))
			.toList();
	}

	/** Returns the findings since the last call, separated by semicolons. */
	static String takeFindings() {
		List<String> taken = List.copyOf(findings);
		taken.forEach(findings::remove);
		return taken.stream().sorted().collect(Collectors.joining(";"));
	}

}
