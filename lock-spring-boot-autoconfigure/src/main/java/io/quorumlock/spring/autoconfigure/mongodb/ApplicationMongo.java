package io.quorumlock.spring.autoconfigure.mongodb;

import java.util.List;
import java.util.function.Predicate;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.ServerAddress;
import com.mongodb.connection.ClusterSettings;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.boot.MovedType;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The MongoDB that the application itself uses. The settings are those of the
 * application's finished client, so they include everything that has configured it:
 * properties, service connections, SSL bundles, customizers and the application's code.
 *
 * @param bean the name of the bean that led to the client
 * @param client the synchronous or reactive client
 * @param database the application's database, or {@code null} if it is not known
 */
record ApplicationMongo(String bean, Object client, MongoClientSettings settings, @Nullable String database) {

	/** The database that Spring Boot uses if none is configured. */
	private static final String DEFAULT_DATABASE = "test";

	/**
	 * Finds the application's MongoDB. Spring Boot defines a client for localhost even
	 * for an application that connects elsewhere with a bean of another type. The search
	 * therefore goes on as long as it has found only defaults.
	 * @param mayCreate decides by the name of a bean whether the search may create it
	 * @return the MongoDB, or {@code null} if the application has none
	 * @throws InvalidLockPropertyException if its beans do not reveal one MongoDB
	 */
	static @Nullable ApplicationMongo find(ConfigurableListableBeanFactory beans, Predicate<String> mayCreate) {
		ApplicationMongo best = null;
		List<String> unclear = List.of();
		for (MongoBean type : MongoBean.values()) {
			List<String> names = type.names(beans);
			if (names.isEmpty() || !names.stream().allMatch(mayCreate)) {
				continue;
			}
			ApplicationMongo found = of(beans, type, names.get(0));
			if (found == null && best == null && unclear.isEmpty()) {
				unclear = names;
			}
			if (found != null && (best == null || found.rank() > best.rank())) {
				best = found;
			}
			if (best != null && !best.isLocal() && best.hasOwnDatabase()) {
				break;
			}
		}
		if (!unclear.isEmpty() && (best == null || best.rank() == 0)) {
			throw new InvalidLockPropertyException("lock.nodes", MongoStoreType.NAME,
					"the library cannot tell from the beans " + unclear + " which MongoDB the application uses",
					"Mark one of several beans with @Primary, or list a URI such as 'mongodb://host/database' in "
							+ "'lock.nodes'");
		}
		return best;
	}

	/** Returns the MongoDB on which all beans of a type agree, or {@code null}. */
	private static @Nullable ApplicationMongo of(ConfigurableListableBeanFactory beans, MongoBean type, String name) {
		ApplicationMongo found = null;
		for (Object bean : type.instances(beans)) {
			Object client = type.client(bean);
			if (client == null || !(MovedType.get(client, "getSettings") instanceof MongoClientSettings settings)) {
				return null;
			}
			ApplicationMongo next = new ApplicationMongo(name, client, settings,
					type.isClient() ? configuredDatabase(beans) : type.database(bean));
			if (found != null && !found.toString().equals(next.toString())) {
				return null;
			}
			found = next;
		}
		return found;
	}

	/**
	 * Returns the database that Spring Boot's settings name. Its default does not count,
	 * because an application that has only a client names its database in its code.
	 */
	private static @Nullable String configuredDatabase(ConfigurableListableBeanFactory beans) {
		if (get(beans, MovedType.MONGO_PROPERTIES, "getDatabase") instanceof String database) {
			return database;
		}
		return (get(beans, MovedType.MONGO_CONNECTION_DETAILS, "getConnectionString") instanceof ConnectionString uri
				&& !DEFAULT_DATABASE.equals(uri.getDatabase())) ? uri.getDatabase() : null;
	}

	private static @Nullable Object get(ConfigurableListableBeanFactory beans, MovedType type, String getter) {
		return type.find(beans.getBeanClassLoader())
			.map((found) -> beans.getBeanProvider(found).getIfUnique())
			.map((bean) -> MovedType.get(bean, getter))
			.orElse(null);
	}

	/** Returns how much of this MongoDB has been configured, as opposed to a default. */
	private int rank() {
		return (isLocal() ? 0 : 2) + (hasOwnDatabase() ? 1 : 0);
	}

	private boolean isLocal() {
		ClusterSettings cluster = this.settings.getClusterSettings();
		return cluster.getSrvHost() == null && cluster.getHosts().equals(List.of(new ServerAddress("localhost")));
	}

	private boolean hasOwnDatabase() {
		return this.database != null && !this.database.equals(DEFAULT_DATABASE);
	}

	/** Returns the hosts of some settings, or the host of their SRV record. */
	static List<String> hosts(MongoClientSettings settings) {
		ClusterSettings cluster = settings.getClusterSettings();
		return (cluster.getSrvHost() != null) ? List.of(cluster.getSrvHost())
				: cluster.getHosts().stream().map(ServerAddress::toString).toList();
	}

	/** Returns the hosts and the database, without credentials. */
	@Override
	public String toString() {
		return String.join(",", hosts(this.settings)) + "/" + this.database;
	}

}
