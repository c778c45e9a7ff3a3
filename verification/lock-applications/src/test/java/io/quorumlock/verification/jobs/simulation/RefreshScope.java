package io.quorumlock.verification.jobs.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.Scope;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.support.GenericApplicationContext;

/**
 * A scope whose beans can be destroyed and created anew, like the one in Spring Cloud.
 */
final class RefreshScope implements Scope {

	/** The property that puts the beans of an instance into this scope. */
	static final String PROPERTY = "refreshable=true";

	private final GenericApplicationContext context;

	private final List<String> names = new ArrayList<>();

	private final Map<String, Object> beans = new HashMap<>();

	private final List<Runnable> destructions = new ArrayList<>();

	RefreshScope(GenericApplicationContext context) {
		this.context = context;
		context.getBeanFactory().registerScope("refresh", this);
	}

	void register(Class<?> type) {
		String name = type.getSimpleName();
		RootBeanDefinition target = new RootBeanDefinition(type);
		target.setScope("refresh");
		BeanDefinitionHolder proxy = ScopedProxyUtils.createScopedProxy(new BeanDefinitionHolder(target, name),
				this.context, true);
		this.context.registerBeanDefinition(name, proxy.getBeanDefinition());
		this.names.add(ScopedProxyUtils.getTargetBeanName(name));
	}

	void createBeans() {
		this.names.forEach(this.context::getBean);
	}

	void destroyBeans() {
		this.destructions.forEach(Runnable::run);
		this.destructions.clear();
		this.beans.clear();
	}

	@Override
	public Object get(String name, ObjectFactory<?> factory) {
		return this.beans.computeIfAbsent(name, (missing) -> factory.getObject());
	}

	@Override
	public Object remove(String name) {
		return this.beans.remove(name);
	}

	@Override
	public void registerDestructionCallback(String name, Runnable callback) {
		this.destructions.add(callback);
	}

	@Override
	public Object resolveContextualObject(String key) {
		return null;
	}

	@Override
	public String getConversationId() {
		return null;
	}

}
