package io.quorumlock.benchmark.faults;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.benchmark.contestant.Contestant.Store;
import io.quorumlock.benchmark.faults.Events.Kind;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.PostgresServer;

import org.springframework.util.Assert;
import org.springframework.util.FileSystemUtils;

/**
 * One fault for all contestants at the same moment: the holders read, the fault strikes,
 * the rivals ask for the same locks, and the holders write.
 */
final class Trial {

	private final Events events = new Events();

	private final Fault fault;

	private final List<Contestant> contestants;

	private final List<String> accounts;

	private final Duration lease;

	/** How long the rivals have after the fault, before they count as locked out. */
	private final Duration rivalsWait;

	private long begunAt;

	private long struckAt;

	private long awakeAt;

	private long endedAt;

	Trial(Fault fault, List<Contestant> contestants, Duration lease, Duration rivalsWait) {
		this.rivalsWait = rivalsWait;
		this.fault = fault;
		this.contestants = contestants.stream().filter(fault::appliesTo).toList();
		this.accounts = this.contestants.stream().map(Instance::accounts).flatMap(List::stream).toList();
		this.lease = lease;
	}

	List<Outcome> run(PostgresServer money, long seed) throws Exception {
		Path directory = Path.of(System.getProperty("target", "target"), "faults", this.fault.name());
		FileSystemUtils.deleteRecursively(directory);
		Files.createDirectories(directory);
		Bank bank = new Bank(money.url());
		bank.open(this.accounts);
		try (Stores stores = new Stores(this.fault, directory)) {
			for (Store store : this.contestants.stream().map(Contestant::store).distinct().toList()) {
				stores.start(store);
			}
			List<String> common = List.of("-XX:TieredStopAtLevel=1", "-Dlease=" + this.lease, "-Dseed=" + seed,
					"-Dbank=" + money.url());
			try (ChildJvm holder = start(directory.resolve("holder.log"), common, stores.options(true));
					ChildJvm rival = start(directory.resolve("rival.log"), common, stores.options(false))) {
				play(stores, holder, rival);
				Assert.state(!rival.onExit().isDone(), () -> "The rival has failed: see " + directory);
			}
		}
		return this.contestants.stream().map((contestant) -> judge(contestant, bank)).toList();
	}

	private ChildJvm start(Path log, List<String> common, List<String> own) {
		ChildJvm process = ChildJvm.of(Instance.class)
			.options(common)
			.options(own)
			.arguments(this.contestants.stream().map(Contestant::name).toList())
			.errorsTo(Redirect.to(log.toFile()))
			.start(log.toString(), this.events::add);
		process.expect("ready");
		return process;
	}

	private void play(Stores stores, ChildJvm holder, ChildJvm rival) throws Exception {
		this.begunAt = System.currentTimeMillis();
		rival.tell("probe");
		stores.prepare();
		holder.tell("hold");
		awaitAll("have read",
				(account) -> this.events.has(Kind.READ, account) || this.events.has(Kind.RELEASED, account));
		this.struckAt = System.currentTimeMillis();
		switch (this.fault) {
			case PAUSE -> holder.pause();
			case KILL -> holder.kill();
			default -> stores.strike();
		}
		rival.tell("compete");
		Instance.pause(this.struckAt + this.lease.toMillis() * 3 / 2 - System.currentTimeMillis());
		if (this.fault == Fault.PAUSE) {
			this.awakeAt = System.currentTimeMillis();
			holder.resume();
		}
		if (this.fault != Fault.KILL) {
			Instance.pause(this.lease.toMillis() / 15);
			holder.tell("write");
			awaitAll("have finished", (account) -> this.events.has(Kind.RELEASED, account));
			stores.heal();
		}
		long limit = System.currentTimeMillis() + this.rivalsWait.toMillis();
		awaitAll("have deposited",
				(account) -> this.events.has(Kind.RIVAL_DEPOSITED, account) || System.currentTimeMillis() > limit);
		this.endedAt = System.currentTimeMillis();
	}

	private void awaitAll(String what, Predicate<String> condition) {
		Await.until("all " + what, () -> this.accounts.stream().allMatch(condition));
	}

	private Outcome judge(Contestant contestant, Bank bank) {
		List<Long> probes = new ArrayList<>(this.events.all(Kind.PROBED, contestant.name()));
		probes.add(0, this.begunAt);
		probes.add(this.endedAt);
		long longestGap = IntStream.range(1, probes.size())
			.mapToLong((i) -> probes.get(i) - probes.get(i - 1))
			.max()
			.orElseThrow();
		return new Outcome(contestant,
				Instance.accounts(contestant).stream().map((account) -> judge(account, bank)).toList(), longestGap,
				probes.size() - 2);
	}

	private Outcome.Account judge(String account, Bank bank) {
		int deposits = this.events.all(Kind.DEPOSITED, account).size()
				+ this.events.all(Kind.RIVAL_DEPOSITED, account).size();
		// A holder that is dead, or never had the lock, has finished with the fault
		long finished = this.events.first(Kind.FINISHED, account, this.struckAt);
		long granted = this.events.first(Kind.RIVAL_GRANTED, account, this.endedAt);
		long believedUntil = Math.min(finished, this.events.first(Kind.TOLD, account, finished));
		return new Outcome.Account(deposits, deposits - bank.balance(account), believedUntil < finished,
				Math.max(0, believedUntil - Math.max(granted, this.awakeAt)), Math.max(0, granted - finished),
				sinceFault(Kind.TOLD, account), sinceFault(Kind.RIVAL_DEPOSITED, account));
	}

	private OptionalLong sinceFault(Kind kind, String account) {
		return this.events.all(kind, account).stream().mapToLong((time) -> time - this.struckAt).findFirst();
	}

}
