package io.quorumlock.spring.autoconfigure.store;

import java.util.Map;

import javax.sql.DataSource;

import com.mongodb.client.MongoClient;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the order of preference, because a change would move the locks of applications.
 */
class StoreReasonTests {

	private static final Map<String, Class<?>> BEANS = Map.of("details", LockConnectionDetails.class, "redis",
			DataRedisConnectionDetails.class, "jdbc", DataSource.class, "r2dbc", ConnectionFactory.class, "mongo",
			MongoClient.class, "other", String.class);

	private static final Map<String, String> PROPERTIES = Map.of("nodes", "etcd://a", "jdbc.url", "jdbc:h2:mem:a");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# the application has                         | store      | reason             | implicit
			mongo r2dbc jdbc redis details jdbc.url nodes | etcd       | LISTED             | false
			mongo r2dbc jdbc redis details jdbc.url       | a database | JDBC_URL           | true
			mongo r2dbc jdbc redis details                | Redis      | CONNECTION_DETAILS | false
			mongo r2dbc jdbc redis                        | Redis      | REDIS              | true
			mongo r2dbc jdbc                              | a database | DATA_SOURCE        | true
			mongo r2dbc                                   | a database | R2DBC              | true
			mongo                                         | MongoDB    | MONGODB            | true
			other                                         | Redis      | LAST_RESORT        | true
			""")
	void earliestReasonWins(String parts, String store, StoreReason reason, boolean isImplicit) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		MockEnvironment environment = new MockEnvironment();
		for (String part : parts.split(" ")) {
			if (BEANS.containsKey(part)) {
				beans.registerBeanDefinition(part, new RootBeanDefinition(BEANS.get(part)));
			}
			else {
				environment.setProperty("lock." + part, PROPERTIES.get(part));
			}
		}
		StoreChoice choice = StoreChoice.choose(beans, environment);
		assertThat(choice.stores()).extracting(StoreType::description).containsExactly(store);
		assertThat(choice.reason()).isEqualTo(reason);
		assertThat(reason.isImplicit()).isEqualTo(isImplicit);
	}

}
