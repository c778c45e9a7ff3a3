package io.quorumlock.verification.jobs.chaos;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.Nemesis;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.jobs.chaos.Fault.Kind;

/**
 * The place of one pod: the one that sits there stops, dies or stands still now and then.
 */
@RealTime
final class PodSeat implements Callable<Void>, AutoCloseable {

	private static final List<Kind> KINDS = List.of(Kind.STOP, Kind.KILL, Kind.PAUSE);

	private final String name;

	private final ChildJvm.Builder command;

	private final Nemesis.Dice dice;

	private final Semaphore mayFail;

	private final Records records;

	private ChildJvm jvm;

	/**
	 * Starts a pod without waiting for it.
	 * @param name the name of the pod
	 * @param nodes the nodes
	 * @param logs where its log goes
	 * @param dice decides what happens to it
	 * @param mayFail has a permit for each pod that may fail at the same time
	 * @param records takes its runs and faults
	 */
	PodSeat(String name, String nodes, Path logs, Nemesis.Dice dice, Semaphore mayFail, Records records) {
		this.name = name;
		this.command = ChildJvm.of(Pod.class)
			.options(ChildJvm.SMALL)
			.arguments(name, nodes)
			.errorsTo(Redirect.appendTo(logs.resolve(name + ".log").toFile()));
		this.dice = dice;
		this.mayFail = mayFail;
		this.records = records;
		this.jvm = launch();
	}

	private ChildJvm launch() {
		return this.command.start(this.name, this.records::addRun);
	}

	void awaitReady() {
		this.jvm.expect(Pod.READY);
	}

	@Override
	public Void call() throws InterruptedException {
		while (true) {
			for (Kind kind : this.dice.shuffled(KINDS)) {
				if (!this.dice.await(1000, 8000)) {
					return null;
				}
				this.mayFail.acquire();
				long from = System.currentTimeMillis();
				suffer(kind);
				this.records.addFault(new Fault(kind, this.name, from, System.currentTimeMillis()));
				this.mayFail.release();
			}
		}
	}

	private void suffer(Kind kind) throws InterruptedException {
		if (kind == Kind.PAUSE) {
			this.jvm.pause();
			this.dice.await(300, 2 * Pod.LEASE_TIME.toMillis());
			this.jvm.resume();
			return;
		}
		if (kind == Kind.KILL) {
			this.jvm.kill();
		}
		else {
			this.jvm.close();
		}
		this.dice.await(0, 2000);
		this.jvm = launch();
		awaitReady();
	}

	/**
	 * Ends the pod in an orderly way.
	 */
	@Override
	public void close() {
		this.jvm.close();
	}

}
