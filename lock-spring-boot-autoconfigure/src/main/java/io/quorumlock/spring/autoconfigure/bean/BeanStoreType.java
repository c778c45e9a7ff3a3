package io.quorumlock.spring.autoconfigure.bean;

import java.util.regex.Pattern;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import org.jspecify.annotations.Nullable;

/** The {@code LockStore} beans of an application, as a type of store. */
final class BeanStoreType implements StoreType {

	static final String PREFIX = "bean:";

	static final String CONNECTOR = "io.quorumlock.lockBeanNodes";

	/** With a number, the entry is the address of a Redis server on the host "bean". */
	private static final Pattern ENTRY = Pattern.compile(PREFIX + "(?!\\d).*");

	@Override
	public String description() {
		return "a store of your own";
	}

	@Override
	public String subject() {
		return "The store";
	}

	@Override
	public String beanName() {
		return CONNECTOR;
	}

	@Override
	public String example() {
		return PREFIX + "…";
	}

	@Override
	public boolean claims(String entry) {
		return ENTRY.matcher(entry).matches();
	}

	@Override
	public boolean preventsStart(NodeProblem problem) {
		return problem.kind() == NodeProblem.Kind.REFUSED;
	}

	@Override
	public @Nullable String remedy(NodeProblem problem) {
		return switch (problem.kind()) {
			case REFUSED, UNSUPPORTED -> "Fix the problem that the reason names";
			case OTHER -> "Set 'logging.level.io.quorumlock.records' to 'debug' to see the stack trace";
			default -> null;
		};
	}

	@Override
	public String advice() {
		return "For locks in a store of your own, define a LockStore bean, and list '" + PREFIX
				+ "' with its name in 'lock.nodes'";
	}

}
