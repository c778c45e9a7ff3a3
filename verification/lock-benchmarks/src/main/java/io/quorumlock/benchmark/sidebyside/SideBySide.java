package io.quorumlock.benchmark.sidebyside;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.load.Entry;
import io.quorumlock.benchmark.load.Network;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.load.Round;
import io.quorumlock.benchmark.load.Standings;
import io.quorumlock.benchmark.load.Store;
import io.quorumlock.benchmark.load.Turns;
import io.quorumlock.benchmark.sidebyside.Workload.Access;
import io.quorumlock.benchmark.versions.LibraryVersion;

/** Compares the bare lock of this library with those of others, or with a baseline. */
public final class SideBySide {

	/** The description of the method, for the top of the page. */
	public static final String METHOD = Explanations.METHOD;

	/**
	 * How many times longer a round with writers is, which are too rare for a short one.
	 */
	private static final int READ_WRITE_FACTOR = 4;

	/** The JVMs stay for all tables of the store, so that each warms up only once. */
	private final Map<Contestant, RemoteRunner> jvms = new HashMap<>();

	private final Optional<LibraryVersion> baseline = LibraryVersion.baseline();

	private final Store.Servers servers;

	private final Network network;

	private final Turns turns;

	private SideBySide(Store.Servers servers, Network network, Turns turns) {
		this.servers = servers;
		this.network = network;
		this.turns = turns;
	}

	/**
	 * Measures workloads.
	 * @param ids which ones, separated by commas; empty for all
	 * @param report receives the figures
	 */
	public static void run(String ids, Turns turns, Report report) {
		List<String> known = Stream.of(Workload.values()).map(Workload::id).toList();
		List<String> selected = ids.isEmpty() ? known : List.of(ids.split(",", -1));
		if (!known.containsAll(selected)) {
			throw new IllegalArgumentException("Expected some of the workloads " + known + ", but got " + selected);
		}
		Map<Store, List<Workload>> workloads = selected.stream()
			.map(Workload::of)
			.collect(Collectors.groupingBy(Workload::store, TreeMap::new, Collectors.toList()));
		report.fact("Server", Versions.ofRedis());
		report.fact("Clients", Library.versions());
		report.fact("Rounds", turns.describe());
		if (Stream.of(Store.MONGODB, Store.REPLICA_SET, Store.ETCD).anyMatch(workloads::containsKey)) {
			report.fact("MongoDB and etcd", Versions.ofMongoDbAndEtcd());
		}
		try (Network network = new Network()) {
			workloads.forEach((store, ofStore) -> store.obstacle()
				.ifPresentOrElse((reason) -> ofStore.forEach((workload) -> report.omit(workload.title(), reason)),
						() -> new SideBySide(store.start(), network, turns).measureAll(ofStore, report)));
		}
	}

	private void measureAll(List<Workload> workloads, Report report) {
		try (this.servers) {
			for (Workload workload : workloads) {
				List<Contestant> contestants = contestants(workload);
				report.table(workload.title(), note(workload, this.network.describe()), "Library",
						(workload == Workload.HELD) ? measureHeap(contestants) : measure(workload, contestants));
			}
		}
		finally {
			this.jvms.values().forEach(RemoteRunner::close);
		}
	}

	private List<Contestant> contestants(Workload workload) {
		Contestant ours = workload.contestants().get(0);
		return this.baseline.map((version) -> List.of(ours, new Contestant(ours.library(), 1, version)))
			.orElseGet(workload::contestants);
	}

	/** Returns the text above the table of a workload. */
	static String note(Workload workload, String roundTrip) {
		String explanation = Explanations.of(workload);
		return (explanation.isEmpty() ? "" : explanation + "\n") + "Option: `-Dworkloads=" + workload.id() + "`."
				+ (workload.isFar() ? " " + roundTrip : "") + "\n";
	}

	private Map<String, Map<String, List<Double>>> measure(Workload workload, List<Contestant> contestants) {
		List<Contestant> added = contestants.stream().filter((each) -> !this.jvms.containsKey(each)).toList();
		added.forEach((each) -> this.jvms.put(each, new RemoteRunner(BareLocks.class, each.version())));
		Turns.warmUp(entries(added, Access.DISTINCT, Turns.WARM_UP_THREADS, false));
		disconnect();
		int factor = (workload == Workload.READ_WRITE) ? READ_WRITE_FACTOR : 1;
		Standings standings = new Turns(this.turns.rounds(), this.turns.length().multipliedBy(factor))
			.measure(entries(contestants, workload.access(), workload.threads(), workload.isFar()));
		disconnect();
		return addColumns(standings, workload.access(), contestants.get(contestants.size() - 1).label()).rows();
	}

	private static Standings addColumns(Standings standings, Access access, String peer) {
		if (access == Access.PAUSED) {
			return standings.durations()
				.column("Processor time [µs]", Round::processorMicros)
				.ratio("Processor time relative to " + peer, peer, Round::processorMicros);
		}
		return standings.column("Locks per second", Round::rate)
			.durations()
			.ratio("Relative to " + peer, peer, Round::rate);
	}

	private List<Entry> entries(List<Contestant> contestants, Access access, int threads, boolean isFar) {
		return contestants.stream().map((contestant) -> {
			RemoteRunner jvm = Objects.requireNonNull(this.jvms.get(contestant));
			List<String> task = BareLocks.task(access, threads, contestant.library(), addresses(contestant, isFar));
			return new Entry(contestant.label(), (length) -> jvm.run(task, length));
		}).toList();
	}

	private List<String> addresses(Contestant contestant, boolean isFar) {
		return contestant.addresses(this.servers.addresses())
			.stream()
			.map((address) -> this.network.address(address, isFar))
			.toList();
	}

	private void disconnect() {
		this.jvms.values().forEach(RemoteRunner::disconnect);
		this.servers.clear().run();
	}

	/** Memory does not depend on the load of the machine, so one round is enough. */
	private Map<String, Map<String, List<Double>>> measureHeap(List<Contestant> contestants) {
		Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();
		for (Contestant contestant : contestants) {
			double bytes = HeldLocks.measure(contestant, addresses(contestant, false));
			rows.put(contestant.label(), Map.of("Heap for each held lock [bytes]", List.of(bytes)));
			this.servers.clear().run();
		}
		return rows;
	}

}
