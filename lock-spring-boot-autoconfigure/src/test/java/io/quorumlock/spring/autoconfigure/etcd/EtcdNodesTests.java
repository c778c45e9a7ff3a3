package io.quorumlock.spring.autoconfigure.etcd;

import java.util.List;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for the properties of etcd. They connect to nothing. */
class EtcdNodesTests {

	private final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("known",
			SslBundle.of(SslStoreBundle.NONE));

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			etcd://a:1,redis://b,etcds://[::1]:2/ | prefix=p/        | [http://a:1, https://[::1]:2]
			etcd://a                              | username=        | [http://a:2379]
			etcd://stack_etcd1:1                  | prefix=p/        | [http://stack_etcd1:1]
			etcd://a:1                            | ssl.bundle=known | [https://a:1]
			""")
	void membersBecomeUrls(String nodes, String property, String urls) {
		assertThat(settings(nodes, property).members()).hasToString(urls);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			etcd://user:p1anted@a:1 | prefix=p/        | lock.nodes[0]
			etcd://user:p1anted     | prefix=p/        | lock.nodes[0]
			etcd://a:1,b:2          | prefix=p/        | lock.nodes[0]
			etcd://a,etcd://b/locks | prefix=p/        | lock.nodes[1]
			etcds://stack_etcd1     | prefix=p/        | lock.nodes[0]
			etcd://a:70000          | prefix=p/        | lock.nodes[0]
			etcd://a                | prefix=p         | lock.etcd.prefix
			etcd://a                | username=shop    | lock.etcd.password
			etcd://a                | password=p1anted | lock.etcd.username
			etcd://a                | ssl.bundle=other | lock.etcd.ssl.bundle
			""")
	void mistakeIsReportedByItsProperty(String nodes, String property, String reported) {
		assertThatExceptionOfType(InvalidLockPropertyException.class).isThrownBy(() -> settings(nodes, property))
			.withMessageStartingWith("Property '" + reported + "'")
			.withMessageNotContaining("p1anted")
			.withNoCause();
	}

	@Test
	void missingModuleIsNamed() {
		new ApplicationContextRunner().withClassLoader(new FilteredClassLoader("io.quorumlock.etcd."))
			.withConfiguration(AutoConfigurations.of(EtcdLockAutoConfiguration.class, LockAutoConfiguration.class))
			.withPropertyValues("lock.nodes=etcd://127.0.0.1:" + FreePorts.next())
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("Add the dependency 'io.quorumlock:lock-etcd'"));
	}

	private EtcdSettings settings(String nodes, String property) {
		String[] pair = property.split("=", 2);
		EtcdLockProperties properties = Binder.get(new MockEnvironment().withProperty("lock.etcd." + pair[0], pair[1]))
			.bindOrCreate("lock.etcd", EtcdLockProperties.class);
		assertThat(properties.toString()).doesNotContain("p1anted");
		return EtcdNodes.settings(StoreTypes.load(null).entries(List.of(nodes.split(",")), EtcdStoreType.class),
				properties, this.bundles, TestTimeouts.LIMIT);
	}

}
