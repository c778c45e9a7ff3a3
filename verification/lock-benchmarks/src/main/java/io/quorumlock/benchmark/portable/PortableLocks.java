package io.quorumlock.benchmark.portable;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.benchmark.library.QuorumLockClient;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Load;
import io.quorumlock.benchmark.load.LoadRunner;

import org.springframework.util.function.ThrowingSupplier;

/** The program in which one of the two libraries acquires and releases locks. */
final class PortableLocks {

	static final String QUORUM_LOCK = "Quorum Lock";

	static final String SHEDLOCK = "ShedLock";

	private PortableLocks() {
	}

	/** Serves what {@link #task} returns. */
	public static void main(String[] arguments) {
		LoadRunner.serve((task) -> {
			Tables tables = Tables.of(task.subList(3, task.size()));
			LockClient client = Boolean.parseBoolean(task.get(0)) ? tables.connectShedLock()
					: new QuorumLockClient(tables.connectQuorumLock());
			// A library that cannot work at all ends the measurement
			ThrowingSupplier.of(() -> client.acquire("first")).get().run();
			List<Load.Caller> callers = IntStream.range(0, Integer.parseInt(task.get(1)))
				.mapToObj((thread) -> caller(client, thread, Keys.valueOf(task.get(2))))
				.toList();
			return new Load(callers, Duration.ZERO, client::close);
		});
	}

	static List<String> task(String library, int threads, Keys keys, Tables tables) {
		return Stream.concat(Stream.of(library.equals(SHEDLOCK), threads, keys), tables.words().stream())
			.map(String::valueOf)
			.toList();
	}

	private static Load.Caller caller(LockClient client, int thread, Keys keys) {
		return (call) -> {
			try {
				client.acquire(thread + "-" + keys.of(call)).run();
				return true;
			}
			catch (RuntimeException ex) {
				throw new Load.FailedCallException(ex);
			}
		};
	}

}
