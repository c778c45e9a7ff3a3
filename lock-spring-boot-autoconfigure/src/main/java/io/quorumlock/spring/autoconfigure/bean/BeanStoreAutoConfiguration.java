package io.quorumlock.spring.autoconfigure.bean;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.records.node.LockStoreAdapter;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.records.RecordStoreConnector;
import io.quorumlock.spring.autoconfigure.store.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.store.LockStore;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the {@link LockStore} beans that
 * {@code lock.nodes} names. Each of them is one node.
 */
@AutoConfiguration(after = StoreChoiceAutoConfiguration.class, before = LockAutoConfiguration.class)
@ConditionalOnStore(BeanStoreType.class)
@EnableConfigurationProperties(LockProperties.class)
@Lazy
@Import(FormerBeanNames.class)
public final class BeanStoreAutoConfiguration {

	@Bean("io.quorumlock.lockBeanNodes")
	StoreConnector lockBeanNodes(ConfigurableListableBeanFactory beans, LockProperties properties,
			LockSettings settings) {
		Map<String, RecordStore> stores = new LinkedHashMap<>();
		for (StoreTypes.Entry entry : StoreTypes.load(beans.getBeanClassLoader())
			.entries(properties.nodes(), BeanStoreType.class)) {
			String name = entry.text().substring(BeanStoreType.PREFIX.length()).strip();
			RecordStore store = new LockStoreAdapter(bean(beans, name, entry), RecordStoreConnector.timeout(settings));
			if (stores.put(BeanStoreType.PREFIX + name, store) != null) {
				throw new InvalidLockPropertyException(entry.property(), entry.text(), "that bean is listed twice",
						"List each store once");
			}
		}
		return new RecordStoreConnector(stores, settings, "");
	}

	private static LockStore bean(ConfigurableListableBeanFactory beans, String name, StoreTypes.Entry entry) {
		if (beans.containsBean(name) && beans.getBean(name) instanceof LockStore store) {
			// Spring must not close the store before the locks have been released
			beans.registerDependentBean(name, BeanNames.canonical(beans, BeanStoreType.CONNECTOR));
			return store;
		}
		List<String> known = List
			.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, LockStore.class, true, false));
		throw new InvalidLockPropertyException(entry.property(), entry.text(),
				"the application has no LockStore bean with the name '" + name + "'",
				known.isEmpty() ? "Define a bean of the type " + LockStore.class.getName() + " with that name"
						: "Write '" + BeanStoreType.PREFIX + "' and one of these names: " + String.join(", ", known));
	}

}
