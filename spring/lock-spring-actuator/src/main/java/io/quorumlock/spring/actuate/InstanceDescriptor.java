package io.quorumlock.spring.actuate;

import java.util.Comparator;
import java.util.List;

import io.quorumlock.node.set.NodeSetAgreement;
import io.quorumlock.node.set.RegisteredInstance;

/**
 * A registered instance, as the health indicator and the {@code locks} endpoint show it.
 *
 * @param nodes the nodes that the instance uses, under the names by which it knows them
 * @param quorum how many of the nodes must grant it a lock
 */
public record InstanceDescriptor(String instanceId, List<String> nodes, int quorum) {

	/**
	 * Lists the instances. An id appears twice if a killed predecessor had other nodes.
	 */
	public static List<InstanceDescriptor> of(NodeSetAgreement agreement) {
		return agreement.instances()
			.stream()
			.sorted(Comparator.comparing(RegisteredInstance::id).thenComparing(RegisteredInstance::age))
			.map((each) -> new InstanceDescriptor(each.id(), each.nodeSet().names(), each.nodeSet().quorum()))
			.distinct()
			.toList();
	}

}
