package io.quorumlock.chaos;

import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.quorumlock.Lease;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.testkit.junit.RealTime;

/**
 * Campaigns for a role, and writes to the register for as long as it leads. Steps down
 * after a while, if its term has not ended by then.
 */
@RealTime
final class ClientLeader {

	private static final int MAX_TERM_MILLIS = (int) ChaosSettings.LEASE_TIME.multipliedBy(4).toMillis();

	private static final int PAUSE_MILLIS = 2;

	private final String client;

	private final Leadership leadership;

	private final RegisterClient register;

	private final CountDownLatch stop;

	private final Random random;

	ClientLeader(String client, LeaderElection election, RegisterClient register, CountDownLatch stop, long seed) {
		this.client = client;
		this.leadership = election.campaign(ChaosSettings.ROLE);
		this.register = register;
		this.stop = stop;
		this.random = new Random(seed);
	}

	void run() throws IOException, InterruptedException {
		this.register.send("ask", ChaosSettings.ROLE);
		while (!this.stop.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
			Optional<Lease> permit = this.leadership.enter();
			if (permit.isPresent()) {
				lead(permit.get());
				this.register.send("ask", ChaosSettings.ROLE);
			}
		}
		this.register.send("quit", ChaosSettings.ROLE);
	}

	private void lead(Lease permit) throws IOException, InterruptedException {
		long term = permit.fencingToken().value();
		String lease = this.client + "-" + ProcessHandle.current().pid() + "#" + term;
		this.register.send("acquired", ChaosSettings.ROLE, this.client, lease, term, ClientWorker.timeHeld(permit));
		long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(this.random.nextInt(MAX_TERM_MILLIS));
		long time = ClientWorker.timeHeld(permit);
		while (time > 0 && until - time > 0 && !this.stop.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
			this.register.send("write", ChaosSettings.ROLE, lease, term, time);
			time = ClientWorker.timeHeld(permit);
		}
		// Closes the gate, so that this term is not entered again
		this.leadership.command(new LeadershipCommand.StepDown(term, null, null)).toCompletableFuture().join();
		this.register.send("released", ChaosSettings.ROLE, lease, ClientWorker.timeHeld(permit));
		permit.close();
	}

}
