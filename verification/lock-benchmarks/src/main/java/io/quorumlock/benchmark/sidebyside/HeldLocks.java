package io.quorumlock.benchmark.sidebyside;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.testkit.ChildJvm;
import org.slf4j.LoggerFactory;

/** The program of a contestant that holds many locks at once, and looks at the heap. */
final class HeldLocks {

	private static final int LEASES = 20_000;

	private static final int WARM_UP = 1000;

	private HeldLocks() {
	}

	/** Returns the bytes of heap that a held lock takes, its name included. */
	static double measure(Contestant contestant, List<String> addresses) {
		try (ChildJvm jvm = ChildJvm.of(HeldLocks.class)
			.options("-Xmx2g", "-XX:+UseParallelGC", "-Dlogback.configurationFile=logback.xml")
			.classPath(contestant.version().classPath())
			.arguments(contestant.library().name())
			.arguments(addresses)
			.start(contestant.label(), (line) -> !line.matches("\\d+"))) {
			return Double.parseDouble(jvm.reply());
		}
	}

	/** Prints the bytes for the library and the addresses in the arguments. */
	public static void main(String[] arguments) throws InterruptedException {
		LockClient client = Library.valueOf(arguments[0]).connect(List.of(arguments).subList(1, arguments.length));
		List<Runnable> held = new ArrayList<>(LEASES);
		for (int i = 0; i < WARM_UP; i++) {
			client.acquire("warm-up-" + i).run();
		}
		long before = usedBytes();
		for (int i = 0; i < LEASES; i++) {
			held.add(client.acquire("held-" + i));
		}
		LoggerFactory.getLogger(HeldLocks.class).info("{}", (usedBytes() - before) / held.size());
		System.exit(0);
	}

	private static long usedBytes() {
		for (int i = 0; i < 3; i++) {
			System.gc();
		}
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

}
