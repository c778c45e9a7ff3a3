package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the cluster that each member belongs to. Two clusters would each grant the
 * same lock, so the members must agree.
 */
final class ClusterIds {

	private final Map<URI, String> clusters = new LinkedHashMap<>();

	synchronized void record(URI member, String cluster) {
		String former = this.clusters.get(member);
		if (former != null && !former.equals(cluster)) {
			// The cluster was restored or replaced, and the other members may not have
			// answered since
			this.clusters.values().removeIf(former::equals);
		}
		this.clusters.put(member, cluster);
	}

	/** Fails if two members have last answered for different clusters. */
	synchronized void requireAgreement() {
		Map.Entry<URI, String> first = null;
		for (Map.Entry<URI, String> each : this.clusters.entrySet()) {
			if (first == null) {
				first = each;
			}
			else if (!first.getValue().equals(each.getValue())) {
				throw EtcdProblems.differentClusters(first.getKey(), each.getKey());
			}
		}
	}

}
