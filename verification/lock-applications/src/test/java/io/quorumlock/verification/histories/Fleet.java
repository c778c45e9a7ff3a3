package io.quorumlock.verification.histories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Event.Kind;
import io.quorumlock.verification.histories.FleetReport.Notice;

/** Many instances of {@link FleetShop} in a few JVMs, and all that they have reported. */
@RealTime
final class Fleet implements AutoCloseable {

	/** How many instances are started or replaced at a time. */
	static final int BATCH = 3;

	private final Queue<Event> events = new ConcurrentLinkedQueue<>();

	private final Queue<Notice> notices = new ConcurrentLinkedQueue<>();

	/** For each instance, when its latest call that got a lock began. */
	private final Map<String, Long> servedAt = new ConcurrentHashMap<>();

	/** For each instance, when its latest call that got the common lock began. */
	private final Map<String, Long> turnAt = new ConcurrentHashMap<>();

	private final List<Instance> instances = new CopyOnWriteArrayList<>();

	private final List<FleetHost> jvms = new ArrayList<>();

	private final FleetStore store;

	private final Path folder;

	private final Random random;

	/** The JVMs in which new instances start. */
	private List<FleetHost> newest = List.of();

	private volatile long leadingAt = Long.MIN_VALUE;

	private int starts;

	Fleet(FleetStore store, Path folder, Random random) throws IOException {
		this.store = store;
		this.folder = Files.createDirectories(folder);
		this.random = random;
	}

	/** Starts the JVMs in which all later instances run. */
	void deploy(String version, int count) throws IOException, InterruptedException {
		for (int number = 1; number <= count; number++) {
			Path log = this.folder.resolve(version + "-" + number + ".log");
			this.jvms.add(new FleetHost(version, this.store.jars(), log, this::record,
					(line) -> Notice.of(System.nanoTime(), line).ifPresent(this.notices::add)));
		}
		this.newest = List.copyOf(this.jvms.subList(this.jvms.size() - count, this.jvms.size()));
	}

	private void record(Event event) {
		this.events.add(event);
		if (event.kind() == Kind.GRANTED) {
			this.servedAt.merge(event.instance(), event.detail(), Math::max);
		}
		if (event.is(Kind.GRANTED, Event.HOT)) {
			this.turnAt.put(event.instance(), event.detail());
		}
		if (event.is(Kind.HELD, Event.ROLE)) {
			this.leadingAt = event.time();
		}
	}

	/** Adds instances, and returns when they have started. */
	void start(int count, String... moreProperties) {
		for (int left = count; left > 0; left -= BATCH) {
			List<Instance> batch = new ArrayList<>();
			while (batch.size() < Math.min(left, BATCH)) {
				batch.add(beginStart(List.of(moreProperties)));
			}
			batch.forEach((instance) -> instance.jvm().reply());
		}
	}

	private Instance beginStart(List<String> moreProperties) {
		Instance instance = new Instance("shop-" + this.starts, this.newest.get(this.starts % this.newest.size()));
		this.starts++;
		List<String> properties = new ArrayList<>(
				List.of("spring.application.name=shop", "lock.instance-id=" + instance.name(),
						"shop.seed=" + this.random.nextLong(), "shop.reads-inbox=" + (this.starts % 9 == 1)));
		properties.addAll(this.store.properties());
		properties.addAll(moreProperties);
		this.instances.add(instance);
		instance.jvm().beginStart(instance.name(), properties);
		return instance;
	}

	/**
	 * Replaces all instances in a random order, a few at a time. As on Kubernetes, the
	 * new ones start before the old ones stop.
	 */
	void update() {
		List<Instance> old = new ArrayList<>(this.instances);
		Collections.shuffle(old, this.random);
		for (int from = 0; from < old.size(); from += BATCH) {
			List<Instance> batch = old.subList(from, Math.min(from + BATCH, old.size()));
			start(batch.size());
			stop(batch);
		}
		this.jvms.stream().filter((jvm) -> !this.newest.contains(jvm)).forEach(FleetHost::close);
		this.jvms.retainAll(this.newest);
	}

	/** Shuts all instances down in order, and leaves their JVMs running. */
	void stopAll() {
		stop(List.copyOf(this.instances));
	}

	private void stop(List<Instance> some) {
		some.forEach((instance) -> instance.jvm().beginStop(instance.name()));
		some.forEach((instance) -> instance.jvm().reply());
		this.instances.removeAll(some);
	}

	/** Waits until there is a leader, and a new call of each instance has got a lock. */
	void awaitService() {
		long now = System.nanoTime();
		awaitAll("a lock", this.servedAt, now);
		Await.sparinglyUntil("there is a leader, see " + this.folder, () -> this.leadingAt > now);
	}

	/**
	 * Waits until each instance has asked for the common lock after a time, and got it.
	 */
	void awaitTurnsAfter(long time) {
		awaitAll("the common lock", this.turnAt, time);
	}

	private void awaitAll(String what, Map<String, Long> askedAt, long time) {
		Await.sparinglyUntil("no instance is left without " + what + ", see " + this.folder,
				() -> this.instances.stream()
					.map(Instance::name)
					.filter((name) -> askedAt.getOrDefault(name, time) <= time)
					.toList(),
				List::isEmpty);
	}

	int size() {
		return this.instances.size();
	}

	List<FleetHost> jvms() {
		return List.copyOf(this.jvms);
	}

	List<String> threads() {
		return this.jvms.stream().flatMap((jvm) -> jvm.threads().stream()).toList();
	}

	List<Event> events() {
		return List.copyOf(this.events);
	}

	List<Notice> notices() {
		return List.copyOf(this.notices);
	}

	@Override
	public void close() throws IOException {
		this.jvms.forEach(FleetHost::close);
		Files.write(this.folder.resolve("events.txt"), this.events.stream().map(Event::toLine).toList());
	}

	private record Instance(String name, FleetHost jvm) {
	}

}
