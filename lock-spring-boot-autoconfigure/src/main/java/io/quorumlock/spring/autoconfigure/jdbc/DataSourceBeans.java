package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * The {@link DataSource} beans of an application, and the choice of the bean whose
 * database keeps the locks. Unlike an injection point or a condition of Spring Boot, this
 * class also sees the beans that are declared with {@code defaultCandidate = false}.
 */
final class DataSourceBeans {

	private final ConfigurableListableBeanFactory beans;

	DataSourceBeans(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Returns the bean that is marked with {@link LockDataSource}, or else the primary or
	 * only one.
	 */
	DataSource ofLocks() {
		List<Name> marked = marked();
		if (marked.isEmpty()) {
			List<Name> usual = names().stream().filter(Name::isDefault).toList();
			return (usual.size() == 1) ? usual.get(0).bean() : this.beans.getBean(DataSource.class);
		}
		List<Name> chosen = (marked.size() == 1) ? marked : marked.stream().filter(Name::isPrimary).toList();
		if (chosen.size() != 1) {
			throw new NoUniqueBeanDefinitionException(DataSource.class, marked.stream().map(Name::name).toList());
		}
		return chosen.get(0).bean();
	}

	/**
	 * Returns the beans that can be injected by their type, and those that are marked.
	 */
	List<DataSource> all() {
		return names().stream().filter((name) -> name.isDefault() || name.isMarked()).map(Name::bean).toList();
	}

	/** Whether a bean is marked with {@link LockDataSource}. No bean is created. */
	boolean hasMarked() {
		return !marked().isEmpty();
	}

	/** Whether the application has no {@code DataSource} at all. No bean is created. */
	boolean isEmpty() {
		return names().isEmpty();
	}

	private List<Name> marked() {
		return names().stream().filter(Name::isMarked).toList();
	}

	private List<Name> names() {
		List<Name> names = new ArrayList<>();
		Object level = this.beans;
		while (level instanceof ConfigurableListableBeanFactory factory) {
			for (String name : factory.getBeanNamesForType(DataSource.class, true, false)) {
				if (names.stream().noneMatch((nearer) -> nearer.name().equals(name))) {
					names.add(new Name(factory, name));
				}
			}
			level = factory.getParentBeanFactory();
		}
		return names;
	}

	/** The name of a bean, with the factory that defines it. */
	private record Name(ConfigurableListableBeanFactory factory, String name) {

		/**
		 * Whether the bean has {@link LockDataSource}. The target of a scoped proxy is
		 * not an autowire candidate, so a scoped bean counts only once.
		 */
		boolean isMarked() {
			AbstractBeanDefinition definition = definition();
			return definition.isAutowireCandidate() && (definition.hasQualifier(LockDataSource.class.getName())
					|| hasAnnotation(this.name) || hasAnnotation("scopedTarget." + this.name));
		}

		boolean isDefault() {
			return definition().isAutowireCandidate() && definition().isDefaultCandidate();
		}

		/**
		 * Returns the bean's definition, or a default definition for a singleton that was
		 * registered as an object.
		 */
		private AbstractBeanDefinition definition() {
			return (this.factory.containsBeanDefinition(this.name)
					&& this.factory.getMergedBeanDefinition(this.name) instanceof AbstractBeanDefinition found) ? found
							: new RootBeanDefinition();
		}

		private boolean hasAnnotation(String bean) {
			return this.factory.containsLocalBean(bean)
					&& this.factory.findAnnotationOnBean(bean, LockDataSource.class, false) != null;
		}

		boolean isPrimary() {
			return definition().isPrimary();
		}

		DataSource bean() {
			return this.factory.getBean(this.name, DataSource.class);
		}

	}

}
