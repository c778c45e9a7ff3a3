package io.quorumlock.spring.autoconfigure.etcd;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for etcd as the store. It also
 * applies without the module {@code lock-etcd}, in order to report that the module is
 * missing.
 */
@AutoConfiguration(after = StoreChoiceAutoConfiguration.class, before = LockAutoConfiguration.class)
@ConditionalOnStore(EtcdStoreType.class)
@EnableConfigurationProperties({ LockProperties.class, EtcdLockProperties.class })
@Lazy
@Import(FormerBeanNames.class)
public final class EtcdLockAutoConfiguration {

	@Bean("io.quorumlock.lockEtcdNodes")
	StoreConnector lockEtcdNodes(ConfigurableListableBeanFactory beans, LockProperties properties,
			EtcdLockProperties etcd, ObjectProvider<SslBundles> bundles, LockSettings settings) {
		if (!ClassUtils.isPresent(EtcdStoreType.MODULE, beans.getBeanClassLoader())) {
			throw new EtcdStoreType().missing();
		}
		return EtcdNodes.of(
				StoreTypes.load(beans.getBeanClassLoader()).entries(properties.nodes(), EtcdStoreType.class), etcd,
				bundles.getIfAvailable(), settings);
	}

}
