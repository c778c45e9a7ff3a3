package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;

/** Nodes that run as services, such as containers, started for this application. */
record ServicesLockConnectionDetails(List<LockNodeConnectionDetails> services) implements LockConnectionDetails {

	@Override
	public List<Node> getNodes() {
		return this.services.stream().map(LockNodeConnectionDetails::getNode).toList();
	}

	@Override
	public boolean areStartedForApplication() {
		return true;
	}

	@Override
	public String toString() {
		return getNodes().toString();
	}

}
