package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.Map;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;

/** One table in any JDBC database, as a type of store. It is never chosen by itself. */
final class PortableStoreType implements StoreType {

	/** The entry in {@code lock.nodes}, and the name of the node. */
	static final String NAME = "portable-jdbc";

	static final String MODULE = "io.quorumlock.portable.table.TableStore";

	@Override
	public String description() {
		return "the portable JDBC store";
	}

	@Override
	public String subject() {
		return "The database";
	}

	@Override
	public String beanName() {
		return "io.quorumlock.lockPortableNode";
	}

	@Override
	public String example() {
		return NAME;
	}

	@Override
	public boolean claims(String entry) {
		return entry.equals(NAME);
	}

	@Override
	public int votes(int entries) {
		return 1;
	}

	@Override
	public Absence absence() {
		return new Absence("the application has no DataSource, or several",
				"Define a DataSource, mark one of several with @LockDataSource, or set 'lock.jdbc.url'");
	}

	@Override
	public boolean preventsStart(NodeProblem problem) {
		return problem.kind() == NodeProblem.Kind.REFUSED;
	}

	@Override
	public @Nullable String remedy(NodeProblem problem) {
		return switch (problem.kind()) {
			case UNREACHABLE, SILENT -> "Check that the database is running, that its URL, the user name and the "
					+ "password are correct, and that no firewall blocks the connection";
			case REFUSED -> "Fix the problem that the reason names. The login is that of the DataSource, or with "
					+ "'lock.jdbc.url' that in 'lock.jdbc.username' and 'lock.jdbc.password'. The table is set under "
					+ "'lock.jdbc', and the queries under '" + PortableLockProperties.PREFIX + "'";
			default -> null;
		};
	}

	@Override
	public Map<String, Class<?>> properties() {
		return Map.of(PortableLockProperties.PREFIX, PortableLockProperties.class);
	}

	@Override
	public String advice() {
		return "For locks in any other JDBC database, add the dependency 'io.quorumlock:lock-portable-jdbc', which is "
				+ "a preview, and list '" + NAME + "' in 'lock.nodes'";
	}

	@Override
	public List<String> requiredClasses() {
		return List.of(MODULE);
	}

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		hints.resources().registerPattern("io/quorumlock/portable/*.sql");
	}

}
