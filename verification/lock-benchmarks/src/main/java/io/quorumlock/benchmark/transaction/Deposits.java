package io.quorumlock.benchmark.transaction;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Load;
import io.quorumlock.benchmark.load.LoadRunner;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

/** The program that makes the deposits of all contestants, each in its own accounts. */
final class Deposits {

	private static final int ACCOUNTS = 1000;

	/** More than the calls of one contestant, so that all have keys of their own. */
	private static final long KEYS_PER_ACCOUNT = 1_000_000;

	private final LongAdder made = new LongAdder();

	private final Traffic traffic;

	private final long firstId;

	private final Keys keys;

	/** The new keys rise, as the ids of orders do. */
	private final AtomicLong lastKey;

	private Deposits(Traffic traffic, Keys keys, long number) {
		this.traffic = traffic;
		this.keys = keys;
		this.firstId = number * ACCOUNTS;
		this.lastKey = new AtomicLong(this.firstId * KEYS_PER_ACCOUNT);
	}

	/** Serves what {@link #task} returns. */
	public static void main(String[] arguments) {
		LoadRunner.serve((task) -> new Deposits(Traffic.valueOf(task.get(0)), Keys.valueOf(task.get(1)),
				Long.parseLong(task.get(2)))
			.connect(Guard.valueOf(task.get(3)), task.get(4), task.get(5)));
	}

	/**
	 * Describes the deposits of one contestant.
	 * @param number differs from that of all other tasks in the same database
	 */
	static List<String> task(Traffic traffic, Keys keys, int number, Guard guard, String database, String store) {
		return List.of(traffic.name(), keys.name(), Integer.toString(number), guard.name(), database, store);
	}

	private Load connect(Guard guard, String database, String store) {
		int connections = Traffic.LOCAL_16.threads() / this.traffic.instances();
		List<BankInstance> instances = Stream
			.generate(() -> new BankInstance(guard, database, store, "bank-" + this.firstId, connections))
			.limit(this.traffic.instances())
			.toList();
		JdbcTemplate jdbc = instances.get(0).jdbc();
		jdbc.execute("create table if not exists account (id bigint primary key, balance bigint not null)");
		jdbc.update(LongStream.range(this.firstId, this.firstId + ACCOUNTS)
			.mapToObj((id) -> "(" + id + ", 0)")
			.collect(Collectors.joining(", ", "insert into account values ", "")));
		List<Load.Caller> callers = IntStream.range(0, this.traffic.threads())
			.mapToObj((thread) -> caller(instances.get(thread % instances.size()), thread))
			.toList();
		return new Load(callers, Duration.ZERO, () -> {
			requireAllDeposits(jdbc);
			instances.forEach(BankInstance::close);
		});
	}

	private Load.Caller caller(BankInstance instance, long thread) {
		boolean isShared = this.traffic == Traffic.ONE_KEY;
		return (call) -> {
			long id = this.firstId + (isShared ? 0 : thread * Keys.PER_THREAD + Keys.REUSED.of(call));
			instance.deposit(id, (isShared || this.keys == Keys.REUSED) ? id : this.lastKey.incrementAndGet());
			this.made.increment();
			return true;
		};
	}

	/** The figures of a lock that loses updates are worth nothing. */
	private void requireAllDeposits(JdbcTemplate jdbc) {
		Long stored = jdbc.queryForObject("select sum(balance) from account where id >= ? and id < ?", Long.class,
				this.firstId, this.firstId + ACCOUNTS);
		Assert.state(Long.valueOf(this.made.sum()).equals(stored),
				() -> this.made + " deposits were made, but the accounts have " + stored);
	}

}
