package io.quorumlock.verification.histories;

import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.testkit.EtcdMembers;
import io.quorumlock.testkit.EtcdServer;

/** An etcd cluster of three. At least half of the faults hit its leader. */
final class EtcdServers implements Servers {

	private final EtcdMembers cluster = EtcdMembers.start();

	@Override
	public String addresses() {
		return this.cluster.uris().stream().map(Object::toString).collect(Collectors.joining(" "));
	}

	@Override
	public Runnable strike(Action fault, int choice) {
		List<EtcdServer> members = this.cluster.members();
		EtcdServer member = (choice % 2 == 0) ? this.cluster.leader() : members.get(choice % members.size());
		switch (fault) {
			case FREEZE -> {
				member.pause();
				return member::resume;
			}
			case CRASH -> {
				member.kill();
				return member::restart;
			}
			case ISOLATE -> {
				this.cluster.cutOff(member);
				return this.cluster::reconnect;
			}
			default -> throw new IllegalArgumentException("etcd has no fault " + fault);
		}
	}

	@Override
	public void close() {
		this.cluster.close();
	}

}
