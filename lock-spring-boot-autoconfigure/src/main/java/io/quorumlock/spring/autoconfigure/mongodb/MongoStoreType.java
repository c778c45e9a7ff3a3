package io.quorumlock.spring.autoconfigure.mongodb;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.NoStore;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.autoconfigure.store.StoreReason;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** MongoDB as a type of store. */
final class MongoStoreType implements StoreType {

	/** The entry in {@code lock.nodes}, and the node, for the application's MongoDB. */
	static final String NAME = "mongodb";

	static final String DRIVER = "com.mongodb.client.MongoClient";

	static final String MODULE = "io.quorumlock.mongodb.store.MongoRecords";

	/**
	 * Matches the node of a URI, which is named after its first host. A host without a
	 * port is that of an SRV record. A Redis server on the host "mongodb" does not match.
	 */
	private static final Pattern NODE_OF_URI = Pattern.compile("mongodb:(?!\\d+$)(.+?)(:\\d+)?");

	@Override
	public String description() {
		return "MongoDB";
	}

	@Override
	public String beanName() {
		return "io.quorumlock.lockMongoNodes";
	}

	@Override
	public String example() {
		return NAME;
	}

	@Override
	public boolean claims(String entry) {
		return entry.equals(NAME) || entry.startsWith("mongodb://") || entry.startsWith("mongodb+srv://");
	}

	/** A URI may have commas between its hosts and in its options. */
	@Override
	public boolean mayContinue(String entry) {
		return !entry.equals(NAME) && (entry.contains("?") || entry.indexOf('/', entry.indexOf("://") + 3) < 0);
	}

	@Override
	public @Nullable String entryOf(String node) {
		Matcher uri = NODE_OF_URI.matcher(node);
		if (uri.matches()) {
			return ((uri.group(2) != null) ? "mongodb://" : "mongodb+srv://") + node.substring(NAME.length() + 1)
					+ "/…";
		}
		return node.equals(NAME) ? NAME : null;
	}

	/**
	 * MongoDB is not chosen for an application that could run without it before. That is
	 * an application that was processed ahead of time, which may get its Redis servers at
	 * run time, or one that runs without a store.
	 */
	@Override
	public Optional<StoreReason> reason(ConfigurableListableBeanFactory beans, Environment environment) {
		boolean hasMongo = Stream.of(MongoBean.values()).anyMatch((bean) -> !bean.names(beans).isEmpty());
		return (hasMongo && !Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)
				&& !NoStorePolicy.isTolerated(beans)) ? Optional.of(StoreReason.MONGODB) : Optional.empty();
	}

	/**
	 * Returns what takes the place of MongoDB if the driver or the module is missing, or
	 * {@code null} if both are present.
	 */
	static @Nullable NoStore ifClassIsMissing(@Nullable ClassLoader loader, boolean isListed) {
		String reason;
		String remedy;
		if (!ClassUtils.isPresent(DRIVER, loader)) {
			reason = "locks in MongoDB need its synchronous driver, which is missing";
			remedy = "Add the dependency 'org.mongodb:mongodb-driver-sync'. A reactive application keeps using the "
					+ "reactive driver for its own data";
		}
		else if (!ClassUtils.isPresent(MODULE, loader)) {
			reason = "the module for locks in MongoDB is missing";
			remedy = "Add the dependency 'io.quorumlock:lock-mongodb'";
		}
		else {
			return null;
		}
		return new NoStore(isListed ? new InvalidLockPropertyException("lock.nodes", NAME, reason, remedy)
				: InvalidLockPropertyException.notSet("lock.nodes", "the application has MongoDB, and " + reason,
						remedy));
	}

	@Override
	public @Nullable String remedy(NodeProblem problem) {
		return switch (problem.kind()) {
			case UNREACHABLE, SILENT -> "Check that MongoDB is running and has a primary, that the hosts and ports in "
					+ "its URI are correct, and that no firewall blocks the connection";
			case CREDENTIALS -> "Correct the user name, the password and 'authSource' under 'spring.mongodb' "
					+ "('spring.data.mongodb' on Spring Boot 3.5), or in the URI in 'lock.nodes'";
			case PERMISSION -> "Grant the MongoDB user the role 'readWrite' on the database of the locks, or name "
					+ "another database in 'lock.mongodb.database'";
			case TLS -> "Write 'tls=true' in the URI if MongoDB uses TLS. Its certificate must name its host. "
					+ "With 'lock.nodes=mongodb', the bundle in 'spring.mongodb.ssl.bundle' "
					+ "('spring.data.mongodb.ssl.bundle' on Spring Boot 3.5) must trust it. A URI in 'lock.nodes' "
					+ "cannot use an SSL bundle: import the issuer's certificate into a copy of the JVM's 'cacerts', "
					+ "and start the JVM with -Djavax.net.ssl.trustStore and -Djavax.net.ssl.trustStorePassword. "
					+ "For a client certificate, add -Djavax.net.ssl.keyStore and -Djavax.net.ssl.keyStorePassword";
			case REPLICA -> "Name all members of the replica set in the URI, and remove 'directConnection'";
			case UNSUPPORTED -> "Keep the locks in MongoDB 4.4 or later without a load balancer, whose URI you can "
					+ "list in 'lock.nodes', or choose another store";
			case REFUSED -> "Change what the reason names, in MongoDB, in its URI or under 'lock.mongodb'";
			default -> null;
		};
	}

	@Override
	public Map<String, Class<?>> properties() {
		return Map.of("lock.mongodb", MongoLockProperties.class);
	}

	@Override
	public String advice() {
		return "For locks in the application's MongoDB, set 'lock.nodes=mongodb'";
	}

	@Override
	public List<String> requiredClasses() {
		return List.of(DRIVER, MODULE);
	}

}
