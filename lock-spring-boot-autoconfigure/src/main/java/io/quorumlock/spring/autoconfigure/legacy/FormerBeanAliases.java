package io.quorumlock.spring.autoconfigure.legacy;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Makes the former name of each of the library's beans an alias, unless the application
 * uses that name.
 * <p>
 * While definitions are still being registered, an alias would make a later definition of
 * the same name fail. A placeholder singleton holds the name during that time, because
 * conditions see it, and Spring drops it in favor of a definition.
 * <p>
 * If the application replaces a bean by its former name, the new name becomes the alias.
 * The library's look-ups must therefore expect that a new name is not canonical.
 */
final class FormerBeanAliases implements BeanDefinitionRegistryPostProcessor, Ordered {

	private static final String PREFIX = "io.quorumlock.";

	/** The interfaces by which beans are injected that are declared with their class. */
	private static final Set<String> INJECTED_AS = Set.of("io.quorumlock.job.Jobs",
			"io.quorumlock.election.LeaderElection", "io.quorumlock.listener.LeaderContainers",
			"io.quorumlock.spring.autoconfigure.store.LeaseNodes", "net.javacrumbs.shedlock.core.LockProvider",
			"org.springframework.boot.actuate.audit.AuditEventRepository",
			"org.springframework.integration.support.locks.LockRegistry");

	private final DefaultListableBeanFactory beans;

	private final Set<String> formerNames = new LinkedHashSet<>();

	FormerBeanAliases(DefaultListableBeanFactory beans) {
		this.beans = beans;
	}

	/** Puts a placeholder under the free former name of each bean that is new. */
	void reserve() {
		Stream.of(this.beans.getBeanDefinitionNames())
			.filter((name) -> isOwn(name) && !this.formerNames.contains(name.substring(PREFIX.length())))
			.flatMap((name) -> Stream.concat(Stream.of(name), Stream.of(this.beans.getAliases(name))))
			.filter(FormerBeanAliases::isOwn)
			.map((name) -> name.substring(PREFIX.length()))
			.forEach((former) -> {
				this.formerNames.add(former);
				if (!isUsedHere(former) && !isUsedInParent(former)) {
					this.beans.registerSingleton(former, new Placeholder());
				}
			});
	}

	/** Tells the name of a bean method from the name of a configuration class. */
	private static boolean isOwn(String name) {
		return name.startsWith(PREFIX) && name.lastIndexOf('.') == PREFIX.length() - 1;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
		// Other post-processors of this kind may still register definitions
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		TestOverrides overrides = new TestOverrides(this.beans);
		for (String former : this.formerNames) {
			if (this.beans.getSingleton(former) instanceof Placeholder) {
				this.beans.destroySingleton(former);
			}
			if (this.beans.containsLocalBean(PREFIX + former)) {
				assign(former, PREFIX + former, overrides);
			}
		}
	}

	private void assign(String former, String name, TestOverrides overrides) {
		if (isUsedHere(former)) {
			replaceIfOfSameKind(former, name, this.beans.isAllowBeanDefinitionOverriding());
		}
		else if (this.beans.containsBeanDefinition(name) && overrides.replace(former, typeOf(name))) {
			// The overrides of a test do not follow aliases
			BeanDefinition definition = this.beans.getBeanDefinition(name);
			this.beans.registerBeanDefinition(former, definition);
			redirect(name, former);
		}
		else if (!overrides.use(former) && !isUsedInParent(former)) {
			this.beans.registerAlias(name, former);
			this.beans.addSingletonCallback(former, (singleton) -> yieldToSingleton(former, name));
		}
	}

	/** An alias would hide a singleton that the application registers later. */
	private void yieldToSingleton(String former, String name) {
		if (this.beans.isAlias(former)) {
			this.beans.removeAlias(former);
			if (!this.beans.containsSingleton(name)) {
				replaceIfOfSameKind(former, name, true);
			}
		}
	}

	private void replaceIfOfSameKind(String former, String name, boolean mayOverride) {
		if (!this.beans.containsBeanDefinition(name) || this.beans.canonicalName(former).equals(name)) {
			return;
		}
		Class<?> ours = typeOf(name);
		Class<?> theirs = typeOf(former);
		// A general type, such as MeterFilter, shows no intention to replace anything,
		// and a fallback is made to exist beside the application's bean
		boolean isExclusive = ours.getName().startsWith(PREFIX) && !this.beans.getBeanDefinition(name).isFallback();
		if ((mayOverride || isExclusive) && kindsOf(ours).stream().anyMatch((kind) -> kind.isAssignableFrom(theirs))) {
			redirect(name, former);
		}
	}

	private static List<Class<?>> kindsOf(Class<?> type) {
		Stream<Class<?>> interfaces = ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.flatMap((each) -> Stream.concat(Stream.of(each), Stream.of(each.getInterfaces())))
			.filter((each) -> INJECTED_AS.contains(each.getName()));
		return Stream.concat(Stream.of(type), interfaces).toList();
	}

	private void redirect(String name, String former) {
		this.beans.removeBeanDefinition(name);
		this.beans.registerAlias(former, name);
	}

	private Class<?> typeOf(String name) {
		Class<?> type = this.beans.containsBean(name) ? this.beans.getType(name, false) : null;
		return (type != null) ? type : Void.class;
	}

	private boolean isUsedHere(String former) {
		return this.beans.isAlias(former) || this.beans.containsLocalBean(former);
	}

	private boolean isUsedInParent(String former) {
		BeanFactory parent = this.beans.getParentBeanFactory();
		return parent != null && parent.containsBean(former)
				&& !ObjectUtils.containsElement(parent.getAliases(former), PREFIX + former);
	}

	private static final class Placeholder {

	}

}
