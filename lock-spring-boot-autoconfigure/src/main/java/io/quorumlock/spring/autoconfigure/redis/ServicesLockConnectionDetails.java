package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;

/** Nodes that run as services, such as containers, started for this application. */
final class ServicesLockConnectionDetails implements LockConnectionDetails {

	private final List<LockNodeConnectionDetails> services;

	ServicesLockConnectionDetails(List<LockNodeConnectionDetails> services) {
		this.services = List.copyOf(services);
	}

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
