package io.quorumlock.shedlock.autoconfigure;

import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

/**
 * The bean factory in which ShedLock's annotations look for their provider. It lists only
 * the provider that takes both locks. If ShedLock sees two providers, it ignores
 * {@code @Primary} before version 7.2.1, and every call of a locked method fails.
 */
@SuppressWarnings("serial")
final class SingleProviderBeanFactory extends DefaultListableBeanFactory {

	static final String BEAN_NAME = "io.quorumlock.shedLockBeanFactory";

	SingleProviderBeanFactory(BeanFactory application) {
		super(application);
		// ShedLock's advisor is created before the ordinary beans, so the provider is
		// looked up when it is used
		LockProvider both = (lock) -> application.getBean(BothLocksConfiguration.PROVIDER, LockProvider.class)
			.lock(lock);
		registerSingleton(BothLocksConfiguration.PROVIDER, both);
	}

}
