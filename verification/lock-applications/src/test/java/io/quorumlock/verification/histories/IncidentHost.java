package io.quorumlock.verification.histories;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;

/** A host that runs one {@link IncidentShop} after the other, and keeps their log. */
@RealTime
final class IncidentHost implements AutoCloseable {

	private static final String ID = "Instance: ";

	private final String name;

	private final Path file;

	private final List<String> properties;

	private final List<String> lines = new CopyOnWriteArrayList<>();

	private final AtomicInteger bookings = new AtomicInteger();

	private @Nullable ChildJvm jvm;

	IncidentHost(int number, Path folder, List<String> properties) throws IOException {
		this.name = "shop-" + number;
		this.file = Files.createDirectories(folder).resolve("instance-" + number + ".log");
		this.properties = properties;
		Files.writeString(this.file, "");
	}

	void start() {
		this.jvm = ChildJvm.of(IncidentShop.class)
			.options(ChildJvm.SMALL)
			.environment("HOSTNAME", this.name)
			.properties(this.properties)
			.errorsAsOutput()
			.start(this.name, this::record);
	}

	private boolean record(String line) {
		if (line.equals(IncidentShop.BOOKED)) {
			this.bookings.incrementAndGet();
		}
		else if (!line.equals(IncidentShop.STAY)) {
			append(line);
		}
		return !line.equals(IncidentShop.STAY);
	}

	private void append(String line) {
		try {
			Files.writeString(this.file, line + "\n", StandardOpenOption.APPEND);
			this.lines.add(line);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	ChildJvm jvm() {
		return Objects.requireNonNull(this.jvm);
	}

	/** Returns the lines that contain all the given phrases. */
	List<String> lines(String... phrases) {
		List<String> found = new ArrayList<>(this.lines);
		for (String phrase : phrases) {
			found.removeIf((line) -> !line.contains(phrase));
		}
		return found;
	}

	/** Returns the instance id that the latest start has logged. */
	String instanceId() {
		List<String> starts = lines("Locks: ", ID);
		String latest = starts.get(starts.size() - 1);
		return latest.substring(latest.lastIndexOf(ID) + ID.length());
	}

	void awaitLine(String... phrases) {
		Await.sparinglyUntil(this.file + " says " + List.of(phrases), () -> !lines(phrases).isEmpty());
	}

	/** Waits for a booking that has begun after this call. */
	void awaitBooking() {
		int before = this.bookings.get();
		Await.sparinglyUntil("the instance of " + this.file + " books", () -> this.bookings.get() > before + 1);
	}

	/** Returns when a booking holds its lock and stays in its transaction. */
	void holdLock() {
		jvm().tell(IncidentShop.STAY);
		jvm().expect(IncidentShop.STAY);
	}

	/** Shuts the application down in order, and waits for the end of its log. */
	void stop() {
		jvm().close();
		jvm().onExit().join();
	}

	@Override
	public void close() {
		if (this.jvm != null) {
			this.jvm.discard();
		}
	}

}
