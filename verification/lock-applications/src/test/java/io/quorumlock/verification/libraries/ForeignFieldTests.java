package io.quorumlock.verification.libraries;

import java.util.List;

import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.RedisCacheWriters;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.SpringBootVersion;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** The libraries on the class path still have the fields that are read from them. */
class ForeignFieldTests {

	@ParameterizedTest
	@EnumSource
	void fieldExistsWithTheTypeThatItsReaderExpects(ForeignField field) {
		List<?> owners = (List<?>) ReflectionTestUtils.getField(field, "owners");
		assertThat(owners).isNotEmpty();
		if (field == ForeignField.REDIS_CACHE_ASYNCHRONOUS && SpringBootVersion.getVersion().startsWith("3.")) {
			assertThat(ClassUtils.isPresent(RedisCacheWriters.CONFIGURER, null)).isFalse();
			return;
		}
		for (String owner : owners.toArray(String[]::new)) {
			Class<?> type = field.typeIn(ClassUtils.resolveClassName(owner, null));
			assertThat(type).as(owner).isNotNull();
			assertThat(type.getSimpleName()).as(owner).isEqualTo(expectedType(field));
		}
	}

	private static String expectedType(ForeignField field) {
		return switch (field) {
			case CRON_ZONE -> "ZoneId";
			case SCHEDULER_DECORATOR -> "TaskDecorator";
			case SCHEDULER_DELEGATE -> "TaskScheduler";
			case MULTICASTER_EXECUTOR -> "Executor";
			case MULTICASTER_ERROR_HANDLER -> "ErrorHandler";
			case EVENT_LISTENER_BEAN -> "String";
			case KAFKA_ERROR_HANDLER -> "KafkaListenerErrorHandler";
			case KAFKA_CONSUMER_FACTORY -> "ConsumerFactory";
			case KAFKA_LISTENER_CONSUMER -> "ListenerConsumer";
			case RABBIT_ERROR_HANDLER -> "RabbitListenerErrorHandler";
			case RABBIT_FORCE_STOP, RABBIT_FORCE_CLOSE -> "boolean";
			case RABBIT_BATCH_SIZE -> "int";
			case RABBIT_RECEIVE_TIMEOUT, RABBIT_SHUTDOWN_TIMEOUT -> "long";
			case RABBIT_ADVICE_CHAIN -> "Advice[]";
			case JMS_TRANSACTION_MANAGER -> "PlatformTransactionManager";
			case MONGO_CLIENT -> "Object";
			case MONGO_REACTIVE_CLIENT -> "MongoClient";
			case MONGO_DATABASE -> "String";
			case LETTUCE_SERVERS -> "RedisConfiguration";
			case TEST_OVERRIDES -> "Set";
			case HIKARI_STATE -> "int";
			case C3P0_CLOSED, REDIS_CACHE_ASYNCHRONOUS -> "boolean";
			case DATASOURCE_PROXY_TARGET -> "DataSource";
			case P6SPY_TARGET -> "CommonDataSource";
			case OPEN_TELEMETRY_TARGET -> "DataSource";
			case HIKARI_ENTRY -> "PoolEntry";
			case HIKARI_PHYSICAL -> "Connection";
			case HIKARI_POOL -> "HikariPool";
			case HIKARI_CONFIG -> "HikariConfig";
			case TOMCAT_ENTRY -> "PooledConnection";
			case TOMCAT_POOL, TOMCAT_RUNNING -> "ConnectionPool";
			case DBCP2_POOL -> "ObjectPool";
			case C3P0_ENTRY -> "NewPooledConnection";
			case C3P0_PHYSICAL -> "Connection";
			case C3P0_EVENTS -> "ConnectionEventSupport";
			case C3P0_LISTENERS -> "HashSet";
			case C3P0_POOL -> "C3P0PooledConnectionPool";
			case C3P0_RESOURCES -> "ResourcePool";
			case DRUID_ENTRY -> "DruidConnectionHolder";
			case DRUID_POOL -> "DruidAbstractDataSource";
			case DRUID_ACTIVE -> "Map";
			case DRUID_ACTIVE_LOCK -> "ReentrantLock";
		};
	}

}
