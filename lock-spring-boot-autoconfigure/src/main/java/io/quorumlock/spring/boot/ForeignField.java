package io.quorumlock.spring.boot;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

	List<String> owners() {
		return this.owners;
	}

	/**
	 * Returns the type of this field in a class, or {@code null} if the class lacks it.
	 */
	public @Nullable Class<?> typeIn(Class<?> owner) {
		Field field = ReflectionUtils.findField(owner, this.fieldName);
		return (field != null) ? field.getType() : null;
	}

	/**
	 * Returns the value, or {@code null} if the field is empty, missing or inaccessible.
	 */
	public @Nullable Object read(Object target) {
		Field field = ReflectionUtils.findField(target.getClass(), this.fieldName);
		return (field != null && field.trySetAccessible()) ? ReflectionUtils.getField(field, target) : null;
	}

	/**
	 * Reads the field of the given class, even if a subclass has a field of the same
	 * name. Fails if the field is missing or inaccessible.
	 */
	public @Nullable Object readRequired(Class<?> owner, Object target) {
		Field field = Objects.requireNonNull(ReflectionUtils.findField(owner, this.fieldName), this.fieldName);
		ReflectionUtils.makeAccessible(field);
		return ReflectionUtils.getField(field, target);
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
