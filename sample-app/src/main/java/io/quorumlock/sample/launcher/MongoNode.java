package io.quorumlock.sample.launcher;

import java.time.Duration;
import java.util.List;

import io.quorumlock.sample.control.NodeAction;
import io.quorumlock.sample.control.ProcessState;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.Programs;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * A member of the MongoDB replica set that keeps the locks.
 */
final class MongoNode extends Node {

	/** MongoDB's default of ten seconds would outlast the short leases of the sample. */
	private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

	private final MongoServer server;

	MongoNode(String name, MongoServer server) {
		super(name, List.of(NodeAction.STOP, NodeAction.START));
		this.server = server;
	}

	static MongoReplicaSet startReplicaSet(int members) {
		if (Programs.find("mongod").isEmpty()) {
			throw new LaunchException("'%s=mongodb' needs the program 'mongod' on the PATH. Nothing was started."
				.formatted(LauncherSettings.STORE));
		}
		// Keeps the log quiet until Spring Boot configures logging
		LoggingSystem.get(MongoNode.class.getClassLoader()).setLogLevel("org.mongodb", LogLevel.WARN);
		return MongoReplicaSet.start(members, ELECTION_TIMEOUT);
	}

	@Override
	String address() {
		return this.server.address();
	}

	@Override
	synchronized long pid() {
		return this.server.pid();
	}

	@Override
	ProcessState state() {
		return this.server.isAlive() ? ProcessState.RUNNING : ProcessState.STOPPED;
	}

	@Override
	void carryOut(NodeAction action) {
		switch (action) {
			case STOP -> this.server.crash();
			case START -> this.server.restart();
			default -> throw new IllegalStateException("MongoDB knows no " + action);
		}
	}

	@Override
	public synchronized void close() {
		this.server.close();
	}

}
