package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.Weather;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.quorumlock.quorum.readwrite.Tenants.READ;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests what readers are told if more instances read a key than there are slots. */
class ReaderLimitTests {

	private final Tenants tenants = new Tenants();

	private final List<AcquireResult> refusals = new ArrayList<>();

	@ParameterizedTest
	@CsvSource({ "4, 20, 1", "4, 200, 1", "4, 1000, 1", "16, 200, 15", "16, 500, 15" })
	void everyRefusalNamesTheLimit(int tooMany, long waitMillis, long delayMillis) {
		List<Client> clients = Stream.generate(() -> this.tenants.cluster.client(delay(delayMillis)))
			.limit(ReadWriteLockNames.READER_SLOTS + tooMany)
			.toList();
		this.tenants.cluster.pass(Duration.ofSeconds(1));
		for (int caller = 0; caller < 2; caller++) {
			clients.forEach((client) -> readAllTheTime(client, Duration.ofMillis(waitMillis)));
			this.tenants.cluster.pass(Duration.ofMillis(70));
		}
		this.tenants.cluster.pass(Duration.ofSeconds(4));
		assertThat(this.refusals).isNotEmpty()
			.filteredOn((refusal) -> !refusal.toString().contains("readers on at most 32 instances"))
			.isEmpty();
	}

	/** Reads for a moment, and asks again at once, also after a refusal. */
	private void readAllTheTime(Client client, Duration wait) {
		LockEngine engine = client.manager().engine();
		engine.acquire(READ, wait, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				engine.timers().schedule(Duration.ofMillis(150).toNanos(), () -> {
					acquired.lease().release();
					readAllTheTime(client, wait);
				});
			}
			else {
				this.refusals.add(result);
				readAllTheTime(client, wait);
			}
		});
	}

	private static Weather delay(long millis) {
		return new Weather() {

			@Override
			public long delayNanos() {
				return Duration.ofMillis(millis).toNanos();
			}

			@Override
			public boolean loses(boolean request) {
				return false;
			}

		};
	}

}
