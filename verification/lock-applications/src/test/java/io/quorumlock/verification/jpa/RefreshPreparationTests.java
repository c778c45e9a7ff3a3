package io.quorumlock.verification.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.example.reads.LocksInCode;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.reads.jpa.RefreshRuntimeHints;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.aot.hint.ExecutableHint;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeHint;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which applications get the listeners that the refresh needs. */
@Tag("gate")
class RefreshPreparationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
		.withUserConfiguration(FakeLockManager.class)
		.withBean(LocalContainerEntityManagerFactoryBean.class, RefreshPreparationTests::factory);

	static Stream<Arguments> applications() {
		return Stream.of(Arguments.of(Locked.class, "", true), Arguments.of(LocksInCode.class, "", true),
				Arguments.of(WithoutRefresh.class, "", false),
				Arguments.of(Locked.class, "lock.refresh-entities=false", false),
				Arguments.of(Locked.class, "lock.refresh-entities=false lock.locks.a.refresh-entities=true", true),
				Arguments.of(Locked.class, "lock.mode=observe", false));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void listenersAreRegisteredOnlyIfALockCanCauseARefresh(Class<?> bean, String property, boolean expected) {
		this.runner.withBean(bean)
			.withPropertyValues(Stream.of(property.split(" ")).filter((each) -> !each.isEmpty()).toArray(String[]::new))
			.run((context) -> assertThat(eventsWithListeners(context).findAny().isPresent()).isEqualTo(expected));
	}

	@Test
	void eachListenerHasAHintForNativeImages() {
		RuntimeHints hints = new RuntimeHints();
		new RefreshRuntimeHints().registerHints(hints, getClass().getClassLoader());
		this.runner.withBean(Locked.class)
			.run((context) -> assertThat(eventsWithListeners(context)).isNotEmpty()
				.allMatch((event) -> RuntimeHintsPredicates.reflection()
					.onType(event.baseListenerInterface().arrayType())
					.test(hints))
				.allMatch((event) -> hints.proxies()
					.jdkProxyHints()
					.anyMatch((proxy) -> proxy.getProxiedInterfaces()
						.contains(TypeReference.of(event.baseListenerInterface())))));
	}

	@Test
	void methodsThatAreCalledByNameHaveHints() {
		RuntimeHints hints = new RuntimeHints();
		new RefreshRuntimeHints().registerHints(hints, getClass().getClassLoader());
		assertThat(hints.reflection().typeHints().flatMap(TypeHint::methods).map(ExecutableHint::getName))
			.contains("isDynamicUpdate", "getCallbackRegistry", "hasRegisteredCallbacks");
	}

	@Test
	void applicationWithAnotherProviderGetsNoHintsForHibernate() {
		RuntimeHints hints = new RuntimeHints();
		new RefreshRuntimeHints().registerHints(hints, new FilteredClassLoader("org.hibernate"));
		assertThat(hints.reflection().typeHints()).noneMatch((hint) -> hint.getType().getName().contains("hibernate"));
	}

	private static Stream<EventType<?>> eventsWithListeners(ApplicationContext context) {
		EventListenerRegistry registry = context.getBean(EntityManagerFactory.class)
			.unwrap(SessionFactoryImplementor.class)
			.getEventEngine()
			.getListenerRegistry();
		return EventType.values().stream().filter((event) -> {
			List<Object> listeners = new ArrayList<>();
			registry.getEventListenerGroup(event)
				.fireEventOnEachListener(listeners, (listener, all) -> all.add(listener));
			return listeners.stream().anyMatch((each) -> each.getClass().getName().startsWith("io.quorumlock"));
		});
	}

	private static LocalContainerEntityManagerFactoryBean factory() {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(new DriverManagerDataSource("jdbc:h2:mem:"));
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(Shop.Total.class.getName()));
		return factory;
	}

	static class Locked {

		@DistributedLock("stock")
		public void sell() {
		}

	}

	static class WithoutRefresh {

		@DistributedLock(name = "printers", permits = 2)
		public void print() {
		}

		@DistributedLock("stock")
		public Mono<Void> sell() {
			return Mono.empty();
		}

	}

}
