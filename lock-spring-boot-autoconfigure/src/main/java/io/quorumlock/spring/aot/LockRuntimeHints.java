package io.quorumlock.spring.aot;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.MovedType;
import io.quorumlock.spring.boot.OptionalLibrary;
import io.quorumlock.spring.leader.Quartz;
import io.quorumlock.spring.lock.key.KeyExpression;
import io.quorumlock.spring.schedule.scheduler.WorkDecorators;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.Advised;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.core.DecoratingProxy;

/**
 * Registers hints for everything that the library finds by name at run time, such as the
 * files of the console, the attributes of the annotations, and {@code #root} in key
 * expressions. The stores register their own hints.
 */
class LockRuntimeHints implements RuntimeHintsRegistrar {

	static final TypeReference KEY_ROOT = TypeReference.of(KeyExpression.class.getPackageName() + ".KeyRoot");

	/** The classes whose presence is checked at run time, outside any condition. */
	private static final List<String> OPTIONAL_CLASSES = List.of("kotlinx.coroutines.reactor.ReactorContext",
			"org.hibernate.Version", "org.springframework.cloud.stream.function.FunctionConfiguration",
			"org.springframework.jdbc.datasource.ConnectionHolder",
			"org.springframework.modulith.events.core.EventPublicationRegistry", "reactor.core.publisher.Flux",
			"reactor.core.scheduler.NonBlocking");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		hints.resources().registerPattern("io/quorumlock/spring/actuate/console/*.*");
		hints.reflection().registerType(KEY_ROOT, MemberCategory.INVOKE_PUBLIC_METHODS);
		for (MovedType moved : MovedType.values()) {
			moved.find(classLoader)
				.stream()
				.flatMap((type) -> Stream.concat(Stream.of(type), Stream.of(type.getClasses())))
				.forEach((type) -> hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS));
		}
		OPTIONAL_CLASSES.forEach((name) -> hints.reflection().registerTypeIfPresent(classLoader, name));
		OptionalLibrary.registerHints(hints, classLoader);
		Quartz.registerHints(hints, classLoader);
		WorkDecorators.registerHints(hints, classLoader);
		ForeignField.REDIS_CACHE_ASYNCHRONOUS.registerHint(hints, classLoader);
		ForeignField.TEST_OVERRIDES.registerHint(hints, classLoader);
		ForeignField.MULTICASTER_EXECUTOR.registerHint(hints, classLoader);
		ForeignField.MULTICASTER_ERROR_HANDLER.registerHint(hints, classLoader);
		ForeignField.EVENT_LISTENER_BEAN.registerHint(hints, classLoader);
		// These types are referred to by name, because the application may have no JDBC.
		hints.proxies()
			.registerJdkProxy(
					TypeReference.of("io.quorumlock.spring.transaction.LazyConnectionFencing$WatchedConnection"))
			.registerJdkProxy(TypeReference.of("io.quorumlock.spring.transaction.WatchedDataSource"),
					TypeReference.of(SpringProxy.class), TypeReference.of(Advised.class),
					TypeReference.of(DecoratingProxy.class));
		MovedType.HEALTH_INDICATOR.find(classLoader).ifPresent(hints.proxies()::registerJdkProxy);
		for (Class<?> annotation : new Class<?>[] { DistributedLock.class, LeaderOnly.class }) {
			hints.reflection().registerType(annotation, MemberCategory.INVOKE_DECLARED_METHODS);
			// Spring reads attributes with aliases from a proxy
			hints.proxies().registerJdkProxy(annotation);
		}
	}

}
