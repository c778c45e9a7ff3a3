package io.quorumlock.benchmark.sidebyside;

import java.nio.file.Path;

import io.quorumlock.benchmark.library.RecordClients;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;

/**
 * The MongoDB or the etcd of one workload. It is stopped afterwards, because even idle
 * servers keep the processors busy.
 *
 * @param uri the address for all contestants
 */
record RecordServers(String uri, Runnable stop) implements AutoCloseable {

	static RecordServers start(Workload workload) {
		return switch (workload) {
			case MONGODB, MONGODB_32 -> {
				MongoServer server = MongoServer.start();
				yield new RecordServers(server.uri() + "/" + RecordClients.DATABASE, server::close);
			}
			case REPLICA_SET, REPLICA_SET_32 -> {
				MongoReplicaSet set = MongoReplicaSet.start(3);
				yield new RecordServers(set.uri(RecordClients.DATABASE), set::close);
			}
			case ETCD, ETCD_32 -> {
				EtcdServer server = EtcdServer
					.startIn(Path.of(System.getProperty("target", "target"), "etcd-" + ProcessHandle.current().pid()));
				yield new RecordServers(server.uri().toString(), server::close);
			}
			default -> throw new IllegalArgumentException(workload + " needs other servers");
		};
	}

	@Override
	public void close() {
		this.stop.run();
	}

}
