package io.quorumlock.spring.autoconfigure.aot;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.autoconfigure.store.StoreChoice;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import io.quorumlock.spring.boot.BeanNames;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Describes the properties that decide which beans exist. Ahead-of-time processing fixes
 * these decisions at build time, so a different value at run time would be ignored.
 * <p>
 * Each property is described by its effect instead of its value, and only the effects are
 * compared. The addresses of Redis servers, for example, can still be given at run time.
 */
final class FixedSettings {

	/**
	 * The only fixed property on which the safety of locks does not depend. A difference
	 * in it causes a warning instead of a failure.
	 */
	static final String AUDIT = "lock.audit.type";

	private static final String ENABLED = "lock.enabled";

	static final String NODES = "lock.nodes";

	private static final String URL = "lock.jdbc.url";

	private static final String FENCE = "lock.fence-transactions";

	private static final String MODE = "lock.mode";

	private static final String SHEDLOCK = "lock.shedlock.also";

	private final ConfigurableListableBeanFactory beans;

	private final Environment environment;

	private final Binder binder;

	private final StoreTypes types;

	FixedSettings(ConfigurableListableBeanFactory beans, Environment environment) {
		this.beans = beans;
		this.environment = environment;
		this.binder = Binder.get(environment);
		this.types = StoreTypes.load(beans.getBeanClassLoader());
	}

	/**
	 * Returns whether the application context includes this library's auto-configuration.
	 * Most test slices do not.
	 */
	static boolean applyTo(ConfigurableListableBeanFactory beans) {
		return BeanNames.hasLocal(beans, LockProperties.class)
				|| BeanNames.hasLocal(beans, LocksDisabledAutoConfiguration.class);
	}

	/**
	 * Returns the effect of each property on the beans that were built. If no store could
	 * be chosen at build time, the beans are those for Redis, whose servers can then be
	 * listed at run time.
	 */
	Map<String, String> built() {
		return effects(StoreChoice.inEffect(this.beans, this.environment).stores());
	}

	/** Returns the effect that each property asks for at run time. */
	Map<String, String> wanted() {
		return effects(StoreChoice.choose(this.beans, this.environment).stores());
	}

	private Map<String, String> effects(List<StoreType> stores) {
		Map<String, String> effects = new LinkedHashMap<>();
		boolean isEnabled = !Boolean.FALSE.equals(flag(ENABLED));
		effects.put(ENABLED, isEnabled ? "running with locks" : "running without locks");
		if (!isEnabled) {
			return effects;
		}
		boolean hasStore = BeanNames.hasLocal(this.beans, ConnectedNodes.class)
				&& BeanNames.hasLocal(this.beans, StoreConnector.class);
		if (hasStore) {
			effects.put(NODES, StoreTypes.describe(stores));
		}
		if (BeanNames.has(this.beans, DataSource.class)) {
			boolean databaseVotes = hasStore && stores.stream().anyMatch((store) -> store.claims("datasource"));
			boolean hasUrl = !text(URL).isEmpty();
			if (databaseVotes) {
				effects.put(URL, hasUrl ? "locks in the database of that URL" : "locks in its DataSource");
			}
			effects.put(FENCE, fence(databaseVotes && stores.size() == 1 && !hasUrl));
		}
		else if (mayHaveMongoTransactions()) {
			effects.put(FENCE, fence(false));
		}
		effects.put(MODE, text(MODE).equals("observe") ? "observing locks" : "enforcing locks");
		effects.put(SHEDLOCK,
				Boolean.TRUE.equals(flag(SHEDLOCK)) ? "locking also with ShedLock" : "locking without ShedLock");
		effects.put(AUDIT, "the type '" + (text(AUDIT).isEmpty() ? "none" : text(AUDIT)) + "'");
		return effects;
	}

	/** The bean of a MongoTransactionManager may be declared with a more general type. */
	private boolean mayHaveMongoTransactions() {
		return !BeanNames.ofType(this.beans, "org.springframework.data.mongodb.MongoDatabaseFactory").isEmpty()
				&& !BeanNames.ofType(this.beans, "org.springframework.transaction.TransactionManager").isEmpty();
	}

	private String fence(boolean isDefault) {
		Boolean isSet = flag(FENCE);
		if (isSet == null && isDefault) {
			return "fencing transactions in the database of the locks";
		}
		return Boolean.TRUE.equals(isSet) ? "fencing transactions in all databases" : "fencing no transactions";
	}

	/** Returns the value of a property, without the secrets that a URL may contain. */
	String shown(String property) {
		if (property.equals(NODES)) {
			return this.types.entries(StoreTypes.nodes(this.environment))
				.stream()
				.map((entry) -> entry.type().example())
				.collect(Collectors.joining(","));
		}
		return (property.equals(URL) && !text(URL).isEmpty()) ? "jdbc:…" : text(property);
	}

	private @Nullable Boolean flag(String property) {
		return this.binder.bind(property, Boolean.class).orElse(null);
	}

	private String text(String property) {
		return Objects.toString(this.binder.bind(property, String.class).orElse(null), "")
			.strip()
			.toLowerCase(Locale.ROOT);
	}

}
