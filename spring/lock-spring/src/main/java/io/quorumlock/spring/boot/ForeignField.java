package io.quorumlock.spring.boot;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The fields of other libraries that this library reads, because they have no public
 * substitute. No other class may read such a field. A new version of a library may rename
 * any of them, so a test looks for each field on both lines of Spring Boot.
 * <p>
 * Each constant names the field and the classes that are known to have it. A field is
 * found by its name alone, so that it is also found in similar classes of an application.
 * If one of the known classes lacks its field, any access warns of the {@link #loss()}.
 */
public enum ForeignField {

	/** The decorator of a scheduler, which has a setter but no getter. */
	SCHEDULER_DECORATOR("taskDecorator", "org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler",
			"org.springframework.core.task.SimpleAsyncTaskExecutor",
			"org.springframework.scheduling.concurrent.ConcurrentTaskExecutor"),

	/** The scheduler within a wrapper, such as Spring Security's. */
	SCHEDULER_DELEGATE("delegate", "org.springframework.security.scheduling.DelegatingSecurityContextTaskScheduler"),

	/** The time zone of a cron trigger, which is empty if the clock's zone applies. */
	CRON_ZONE("zoneId", "org.springframework.scheduling.support.CronTrigger"),

	/** The executor of the listeners of application events, whose getter is protected. */
	MULTICASTER_EXECUTOR("taskExecutor", "org.springframework.context.event.SimpleApplicationEventMulticaster"),

	/** The error handler of those listeners, whose getter is protected too. */
	MULTICASTER_ERROR_HANDLER("errorHandler", "org.springframework.context.event.SimpleApplicationEventMulticaster"),

	/** The bean to which an {@code @EventListener} method belongs. */
	EVENT_LISTENER_BEAN("beanName", "org.springframework.context.event.ApplicationListenerMethodAdapter"),

	/** The error handler that a Kafka listener names. */
	KAFKA_ERROR_HANDLER("errorHandler", "org.springframework.kafka.config.MethodKafkaListenerEndpoint"),

	/** The factory that knows whether a consumer commits automatically. */
	KAFKA_CONSUMER_FACTORY("consumerFactory", "org.springframework.kafka.listener.AbstractMessageListenerContainer"),

	/**
	 * The consumer of a Kafka container, which queues the failures of asynchronous calls.
	 */
	KAFKA_LISTENER_CONSUMER("listenerConsumer", "org.springframework.kafka.listener.KafkaMessageListenerContainer"),

	/** The error handler that a RabbitMQ listener names. */
	RABBIT_ERROR_HANDLER("errorHandler", "org.springframework.amqp.rabbit.listener.MethodRabbitListenerEndpoint"),

	/** Whether a container returns its prefetched messages when it stops. */
	RABBIT_FORCE_STOP("forceStop", "org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer"),

	/** How long a container that stops waits for its listener. */
	RABBIT_SHUTDOWN_TIMEOUT("shutdownTimeout",
			"org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer"),

	/** Whether a container closes the channel of a listener that outlasts its stop. */
	RABBIT_FORCE_CLOSE("forceCloseChannel",
			"org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer"),

	/** How many messages a container acknowledges together. */
	RABBIT_BATCH_SIZE("batchSize", "org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer"),

	/** How long a container waits for the next message of a batch. */
	RABBIT_RECEIVE_TIMEOUT("receiveTimeout", "org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer"),

	/** The advice that the application has given to a container. */
	RABBIT_ADVICE_CHAIN("adviceChain", "org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer"),

	/** The transaction manager of a JMS container. */
	JMS_TRANSACTION_MANAGER("transactionManager",
			"org.springframework.jms.listener.AbstractPollingMessageListenerContainer"),

	/** The client of a synchronous MongoDB factory. */
	MONGO_CLIENT("mongoClient", "org.springframework.data.mongodb.core.MongoDatabaseFactorySupport"),

	/** The client of a reactive MongoDB factory. */
	MONGO_REACTIVE_CLIENT("mongo", "org.springframework.data.mongodb.core.SimpleReactiveMongoDatabaseFactory"),

	/** The default database of a MongoDB factory. */
	MONGO_DATABASE("databaseName", "org.springframework.data.mongodb.core.MongoDatabaseFactorySupport",
			"org.springframework.data.mongodb.core.SimpleReactiveMongoDatabaseFactory"),

	/** Whether a Redis cache need not wait for its writes. Version 3 lacks this field. */
	REDIS_CACHE_ASYNCHRONOUS("asynchronousWrites", "org.springframework.data.redis.cache.DefaultRedisCacheWriter"),

	/** The servers of a Lettuce factory. No getter returns a master with its replicas. */
	LETTUCE_SERVERS("configuration", "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory"),

	/** The beans that a test overrides. */
	TEST_OVERRIDES("beanOverrideHandlers",
			"org.springframework.test.context.bean.override.BeanOverrideBeanFactoryPostProcessor"),

	/** The target of datasource-proxy. */
	DATASOURCE_PROXY_TARGET("dataSource", "net.ttddyy.dsproxy.support.ProxyDataSource"),

	/** The target of P6Spy. */
	P6SPY_TARGET("realDataSource", "com.p6spy.engine.spy.P6DataSource"),

	/** The target of OpenTelemetry's wrapper. */
	OPEN_TELEMETRY_TARGET("delegate", "io.opentelemetry.instrumentation.jdbc.datasource.OpenTelemetryDataSource"),

	/** HikariCP's record of a borrowed connection. */
	HIKARI_ENTRY("poolEntry", "com.zaxxer.hikari.pool.ProxyConnection"),

	/** The driver's connection within HikariCP's handle. */
	HIKARI_PHYSICAL("delegate", "com.zaxxer.hikari.pool.ProxyConnection"),

	/** The pool to which a record of HikariCP belongs. */
	HIKARI_POOL("hikariPool", "com.zaxxer.hikari.pool.PoolEntry"),

	/** The settings of a running HikariCP pool. */
	HIKARI_CONFIG("config", "com.zaxxer.hikari.pool.PoolBase"),

	/** Whether a HikariCP pool is running, suspended or shut down. */
	HIKARI_STATE("poolState", "com.zaxxer.hikari.pool.HikariPool"),

	/** The running pool of Tomcat's {@code DataSource}, which closing removes. */
	TOMCAT_RUNNING("pool", "org.apache.tomcat.jdbc.pool.DataSourceProxy"),

	/** Tomcat's record of a borrowed connection. */
	TOMCAT_ENTRY("connection", "org.apache.tomcat.jdbc.pool.ProxyConnection"),

	/** The pool to which Tomcat's handle belongs. */
	TOMCAT_POOL("pool", "org.apache.tomcat.jdbc.pool.ProxyConnection"),

	/** The pool to which DBCP2's handle belongs. */
	DBCP2_POOL("pool", "org.apache.commons.dbcp2.PoolableConnection"),

	/** The record that c3p0 keeps of a borrowed connection. */
	C3P0_ENTRY("parentPooledConnection", "com.mchange.v2.c3p0.impl.NewProxyConnectionJdbc43Full"),

	/** The driver's connection within c3p0's handle. */
	C3P0_PHYSICAL("inner", "com.mchange.v2.c3p0.impl.NewProxyConnectionJdbc43Full"),

	/** The event support of a record, which is the only way to its pool. */
	C3P0_EVENTS("ces", "com.mchange.v2.c3p0.impl.NewPooledConnection"),

	/** The listeners of a record, one of which belongs to the pool. */
	C3P0_LISTENERS("mlisteners", "com.mchange.v2.c3p0.util.ConnectionEventSupport"),

	/** The pool to which a listener of c3p0 belongs. */
	C3P0_POOL("this$0", "com.mchange.v2.c3p0.impl.C3P0PooledConnectionPool$ConnectionEventListenerImpl"),

	/** The part of c3p0's pool that counts its connections. */
	C3P0_RESOURCES("rp", "com.mchange.v2.c3p0.impl.C3P0PooledConnectionPool"),

	/** Whether c3p0's pool has been closed. */
	C3P0_CLOSED("is_closed", "com.mchange.v2.c3p0.impl.AbstractPoolBackedDataSource"),

	/** Druid's record of a borrowed connection. */
	DRUID_ENTRY("holder", "com.alibaba.druid.pool.DruidPooledConnection"),

	/** The pool to which a record of Druid belongs. */
	DRUID_POOL("dataSource", "com.alibaba.druid.pool.DruidConnectionHolder"),

	/** The connections that Druid watches for leaks. */
	DRUID_ACTIVE("activeConnections", "com.alibaba.druid.pool.DruidAbstractDataSource"),

	/** The lock that guards the connections that Druid watches. */
	DRUID_ACTIVE_LOCK("activeConnectionLock", "com.alibaba.druid.pool.DruidAbstractDataSource");

	/** What is lost if the library cannot set a connection of a pool aside. */
	public static final String PINNING_LOSS = "The pool may run short of connections, or end those that are kept for "
			+ "locks as leaks";

	private final String fieldName;

	@SuppressWarnings("ImmutableEnumChecker")
	private final List<String> owners;

	ForeignField(String fieldName, String... owners) {
		this.fieldName = fieldName;
		this.owners = List.of(owners);
	}

	public String fieldName() {
		return this.fieldName;
	}

	/**
	 * Returns the type of this field in a class, or {@code null} if the class lacks it.
	 */
	public @Nullable Class<?> typeIn(Class<?> owner) {
		Field field = ReflectionUtils.findField(owner, this.fieldName);
		if (field == null) {
			warnIfKnown(owner);
		}
		return (field != null) ? field.getType() : null;
	}

	/**
	 * Returns the value, or {@code null} if the field is empty, missing or inaccessible.
	 */
	public @Nullable Object read(Object target) {
		return read(target, Object.class);
	}

	/** Does the same, and takes a field of another type for missing. */
	public <T> @Nullable T read(Object target, Class<T> type) {
		Field field = find(target.getClass(), type);
		if (field == null) {
			warnIfKnown(target.getClass());
			return null;
		}
		return type.cast(ReflectionUtils.getField(field, target));
	}

	/**
	 * Reads the field of the given class, even if a subclass has a field of the same
	 * name.
	 * @throws NoSuchFieldError if the field is missing, inaccessible or of another type
	 */
	public <T> @Nullable T readRequired(Class<?> owner, Object target, Class<T> type) {
		Field field = find(owner, type);
		if (field == null) {
			throw new NoSuchFieldError(owner.getName() + "." + this.fieldName);
		}
		return type.cast(ReflectionUtils.getField(field, target));
	}

	private @Nullable Field find(Class<?> owner, Class<?> type) {
		Field field = ReflectionUtils.findField(owner, this.fieldName);
		return (field != null && ClassUtils.isAssignable(type, field.getType()) && field.trySetAccessible()) ? field
				: null;
	}

	private void warnIfKnown(Class<?> type) {
		String loss = loss();
		for (Class<?> each = type; loss != null && each != null; each = each.getSuperclass()) {
			if (this.owners.contains(each.getName())) {
				IncompatibleLibraryWarning.warn(loss,
						"the field '" + this.fieldName + "' of " + each.getName() + " cannot be read");
			}
		}
	}

	/**
	 * Returns what no longer works without this field, or {@code null} for no warning.
	 */
	private @Nullable String loss() {
		return switch (this) {
			case SCHEDULER_DECORATOR, SCHEDULER_DELEGATE ->
				"The items of jobs may run without the TaskDecorator of their scheduler";
			case CRON_ZONE -> "Jobs keep the cron expression and the zone that their annotation had at startup";
			case MULTICASTER_EXECUTOR, MULTICASTER_ERROR_HANDLER ->
				"The events of the start ignore the executor and the error handler of the applicationEventMulticaster";
			case EVENT_LISTENER_BEAN ->
				"A lazy bean with an @EventListener method may be created on a thread of this library during the start";
			case KAFKA_LISTENER_CONSUMER ->
				"An asynchronous @LeaderOnly listener may lose failed records in a hand-over";
			case RABBIT_FORCE_STOP -> "A @LeaderOnly listener ignores forceStop, and finishes its prefetched messages";
			case RABBIT_SHUTDOWN_TIMEOUT ->
				"A hand-over ignores the shutdownTimeout of a @LeaderOnly listener, and may interrupt it too early";
			case RABBIT_FORCE_CLOSE -> "A @LeaderOnly listener that hangs may keep its messages from the next leader";
			case RABBIT_BATCH_SIZE, RABBIT_RECEIVE_TIMEOUT ->
				"A hand-over may return the last batch of a @LeaderOnly listener to its queue, which counts toward the "
						+ "delivery limit";
			case MONGO_CLIENT, MONGO_REACTIVE_CLIENT, MONGO_DATABASE ->
				"Unless 'lock.nodes' lists the URI of their database, this instance may keep its locks in another "
						+ "MongoDB database than the other instances";
			case REDIS_CACHE_ASYNCHRONOUS ->
				"There is no warning if a Redis cache is written only after the lock is released";
			case LETTUCE_SERVERS -> "Unless 'lock.nodes' is set, the locks may be on localhost instead of the server "
					+ "of a LettuceConnectionFactory, and may ignore its TLS settings and credentials";
			case TEST_OVERRIDES -> "A test can override a bean of this library only by its type, or by its name with "
					+ "the prefix 'io.quorumlock.'";
			case C3P0_CLOSED -> "The locks stay in the previous database if the application replaces its pool";
			case HIKARI_ENTRY, HIKARI_PHYSICAL, HIKARI_POOL, HIKARI_CONFIG, TOMCAT_ENTRY, TOMCAT_POOL, DBCP2_POOL,
					C3P0_ENTRY, C3P0_PHYSICAL, C3P0_EVENTS, C3P0_LISTENERS, C3P0_POOL, C3P0_RESOURCES, DRUID_ENTRY,
					DRUID_POOL, DRUID_ACTIVE, DRUID_ACTIVE_LOCK ->
				PINNING_LOSS;
			// Without one of these, the listener does not start, and says why
			case KAFKA_ERROR_HANDLER, KAFKA_CONSUMER_FACTORY, RABBIT_ERROR_HANDLER, RABBIT_ADVICE_CHAIN,
					JMS_TRANSACTION_MANAGER ->
				null;
			// Without one of these, the library connects in another way, which is as safe
			case DATASOURCE_PROXY_TARGET, P6SPY_TARGET, OPEN_TELEMETRY_TARGET, HIKARI_STATE, TOMCAT_RUNNING -> null;
		};
	}

	/** Registers this field for a native image, if the application has its library. */
	public void registerHint(RuntimeHints hints, @Nullable ClassLoader loader) {
		this.owners.stream()
			.filter((owner) -> ClassUtils.isPresent(owner, loader))
			.map((owner) -> ClassUtils.resolveClassName(owner, loader))
			.flatMap((owner) -> Stream.ofNullable(ReflectionUtils.findField(owner, this.fieldName)))
			.forEach(hints.reflection()::registerField);
	}

	/**
	 * Returns the objects to which an unknown wrapper refers, whatever its fields are
	 * called. The fields of the JDK's classes are left out.
	 */
	public static List<Object> referencesOf(Object wrapper) {
		List<Object> values = new ArrayList<>();
		ReflectionUtils.doWithFields(wrapper.getClass(),
				(field) -> Stream.ofNullable(field.get(wrapper)).forEach(values::add),
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()
						&& field.getDeclaringClass().getClassLoader() != null && field.trySetAccessible());
		return values;
	}

}
