package io.quorumlock.verification.histories;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.quorumlock.testkit.junit.RealTime;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * The program of a JVM that runs many instances of {@link FleetShop}. It reads one
 * command from each line of its input, and ends when its input ends.
 */
@RealTime
final class FleetWorker {

	/** The command that starts an instance. Its name and its properties follow. */
	static final String START = "start";

	/** The command that shuts an instance down in order. Its name follows. */
	static final String STOP = "stop";

	/** The command that asks for the bytes on the heap after a collection. */
	static final String HEAP = "heap";

	/** The command that asks for the names of the threads, separated by commas. */
	static final String THREADS = "threads";

	/** The beginning of a reply, which tells it from the events and the log. */
	static final String REPLY = "reply:";

	private final Map<String, ConfigurableApplicationContext> instances = new HashMap<>();

	private final Set<Thread> threadsOfTheJvm = Thread.getAllStackTraces().keySet();

	private FleetWorker() {
	}

	public static void main(String[] arguments) {
		FleetWorker worker = new FleetWorker();
		try {
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> System.out.println(REPLY + worker.answer(List.of(line.split(" ", -1)))));
		}
		catch (RuntimeException | Error ex) {
			ex.printStackTrace();
			Runtime.getRuntime().halt(1);
		}
		Runtime.getRuntime().halt(0);
	}

	private String answer(List<String> words) {
		switch (words.get(0)) {
			case START -> this.instances.put(words.get(1), FleetShop.start(words.subList(2, words.size())));
			case STOP -> Objects.requireNonNull(this.instances.remove(words.get(1))).close();
			case HEAP -> {
				System.gc();
				return Long.toString(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
			}
			case THREADS -> {
				return Thread.getAllStackTraces()
					.keySet()
					.stream()
					.filter((thread) -> !this.threadsOfTheJvm.contains(thread))
					.map(Thread::getName)
					.collect(Collectors.joining(","));
			}
			default -> throw new IllegalArgumentException("There is no command " + words.get(0));
		}
		return "";
	}

}
