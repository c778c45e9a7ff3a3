package io.quorumlock.spring.autoconfigure.mongodb;

import java.lang.reflect.Proxy;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.data.mongodb.core.SimpleReactiveMongoDatabaseFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ApplicationMongo}. The clients only have settings, so that the cases
 * with Spring Boot's default address connect to nothing.
 */
class ApplicationMongoTests {

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

	@Test
	void factoryNamesTheClientAndTheDatabase() {
		add("client", client("other"));
		add("factory", factory("db", "shop"));
		assertThat(find()).hasToString("db:27017/shop");
	}

	@Test
	void templateOfTheApplicationComesBeforeTheDefaults() {
		add("client", client("localhost"));
		add("factory", factory("localhost", "test"));
		assertThat(find()).hasToString("localhost:27017/test");
		add("template", new MongoTemplate(factory("db", "shop")));
		assertThat(find()).hasToString("db:27017/shop");
	}

	@Test
	void reactiveFactoryComesBeforeTheDefaults() {
		add("factory", factory("localhost", "test"));
		add("reactive", new SimpleReactiveMongoDatabaseFactory(
				client(com.mongodb.reactivestreams.client.MongoClient.class, "db"), "shop"));
		assertThat(find()).hasToString("db:27017/shop");
	}

	@Test
	void clientAloneHasNoDatabase() {
		add("client", client("db"));
		assertThat(find().database()).isNull();
	}

	@Test
	void proxyIsLookedThrough() {
		add("factory", new ProxyFactory(factory("db", "shop")).getProxy());
		assertThat(find()).hasToString("db:27017/shop");
	}

	@Test
	void severalFactoriesMustAgree() {
		add("one", factory("db", "shop"));
		add("two", factory("db", "shop"));
		assertThat(find()).hasToString("db:27017/shop");
		add("three", factory("db", "archive"));
		assertThatExceptionOfType(InvalidLockPropertyException.class).isThrownBy(this::find)
			.withMessageContaining("[one, two, three]")
			.withMessageContaining("@Primary");
	}

	@Test
	void unreadableFactoryIsNotReplacedByTheDefaults() {
		add("routing", mock(MongoDatabaseFactory.class));
		add("client", client("localhost"));
		assertThatExceptionOfType(InvalidLockPropertyException.class).isThrownBy(this::find)
			.withMessageContaining("[routing]");
	}

	@Test
	void nativeImageCanReadTheBeans() {
		RuntimeHints hints = new RuntimeHints();
		new MongoBean.Hints().registerHints(hints, getClass().getClassLoader());
		assertThat(hints.reflection().getTypeHint(SimpleMongoClientDatabaseFactory.class.getSuperclass()).fields())
			.extracting((field) -> field.getName())
			.contains("mongoClient", "databaseName");
	}

	private ApplicationMongo find() {
		return ApplicationMongo.find(this.beans, (name) -> true);
	}

	private void add(String name, Object bean) {
		this.beans.registerSingleton(name, bean);
	}

	private static MongoDatabaseFactory factory(String host, String database) {
		return new SimpleMongoClientDatabaseFactory(client(host), database);
	}

	private static MongoClient client(String host) {
		return client(MongoClient.class, host);
	}

	private static <T> T client(Class<T> type, String host) {
		MongoClientSettings settings = MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString("mongodb://" + host))
			.build();
		return type.cast(
				Proxy.newProxyInstance(WithSettings.class.getClassLoader(), new Class<?>[] { type, WithSettings.class },
						(proxy, method, arguments) -> method.getName().equals("getSettings") ? settings : null));
	}

	interface WithSettings {

		MongoClientSettings getSettings();

	}

}
