package io.quorumlock.spring.autoconfigure.etcd;

import java.util.List;
import java.util.Map;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import org.jspecify.annotations.Nullable;

/** etcd as a type of store. All its entries are members of one cluster, with one vote. */
final class EtcdStoreType implements StoreType {

	/** The name of the node. */
	static final String NAME = "etcd";

	static final String MODULE = "io.quorumlock.etcd.client.EtcdRecords";

	@Override
	public String description() {
		return NAME;
	}

	@Override
	public String beanName() {
		return "io.quorumlock.lockEtcdNodes";
	}

	@Override
	public String example() {
		return "etcd://…";
	}

	@Override
	public boolean claims(String entry) {
		return entry.startsWith("etcd://") || entry.startsWith("etcds://");
	}

	/** Takes a following host without a scheme, so that the advice for it fits etcd. */
	@Override
	public boolean mayContinue(String entry) {
		return true;
	}

	@Override
	public int votes(int entries) {
		return 1;
	}

	@Override
	public @Nullable String entryOf(String node) {
		return node.equals(NAME) ? example() : null;
	}

	@Override
	public Absence absence() {
		return new Absence("the module for locks in etcd is missing", "Add the dependency 'io.quorumlock:lock-etcd'");
	}

	@Override
	public @Nullable String remedy(NodeProblem problem) {
		return switch (problem.kind()) {
			case UNREACHABLE, SILENT -> "Check that a majority of the members are running, that 'lock.nodes' has their "
					+ "client ports, and that no firewall blocks the connection";
			case CREDENTIALS -> "Correct 'lock.etcd.username' and 'lock.etcd.password'";
			case PERMISSION ->
				"Give a role of the etcd user the permission 'readwrite' for the prefix in " + "'lock.etcd.prefix'";
			case TLS -> "Write 'etcds://' for members with TLS, and 'etcd://' for members without. The bundle in "
					+ "'lock.etcd.ssl.bundle' must trust their certificates, and have a client certificate if they "
					+ "require one";
			case UNSUPPORTED ->
				"List the client ports of etcd 3.4 or later in 'lock.nodes', and enable its JSON gateway";
			default -> null;
		};
	}

	@Override
	public Map<String, Class<?>> properties() {
		return Map.of("lock.etcd", EtcdLockProperties.class);
	}

	@Override
	public List<String> requiredClasses() {
		return List.of(MODULE);
	}

}
