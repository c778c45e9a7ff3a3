package io.quorumlock.spring.leader;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.BeanNames;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/** What the library knows about Quartz, which does not have to be on the class path. */
public final class Quartz {

	private static final String SCHEDULER = "org.quartz.Scheduler";

	private static final String JOB_DETAIL = "org.quartz.JobDetail";

	private Quartz() {
	}

	/**
	 * Returns the classes of the jobs that the application has declared as beans. There
	 * are none if Quartz is switched off, because such an instance must not win their
	 * roles.
	 */
	public static List<Class<?>> jobClasses(ConfigurableListableBeanFactory beans) {
		List<String> schedulers = BeanNames.ofType(beans, SCHEDULER);
		if (!schedulers.isEmpty() && schedulers.stream()
			.allMatch(
					(name) -> beans.getSingleton(name) instanceof SmartLifecycle factory && !factory.isAutoStartup())) {
			return List.of();
		}
		return read(beans, JOB_DETAIL, "getJobClass").stream().<Class<?>>map(Class.class::cast).toList();
	}

	/** Registers the getters that this class calls by name. */
	public static void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (String name : List.of(SCHEDULER, SCHEDULER + "MetaData", JOB_DETAIL)) {
			hints.reflection().registerTypeIfPresent(classLoader, name, MemberCategory.INVOKE_PUBLIC_METHODS);
		}
	}

	/** Returns whether the method is the one through which Quartz runs a job. */
	static boolean isJob(Method method) {
		return method.getParameterCount() == 1
				&& method.getParameterTypes()[0].getName().equals("org.quartz.JobExecutionContext");
	}

	/** Returns whether the calling thread belongs to the default pool of Quartz. */
	static boolean isOnWorker() {
		return Thread.currentThread().getClass().getName().startsWith("org.quartz.simpl.SimpleThreadPool");
	}

	/** Returns whether the application has schedulers, and all of them are clustered. */
	static boolean isClustered(ConfigurableListableBeanFactory beans) {
		List<Object> answers = read(beans, SCHEDULER, "getMetaData", "isJobStoreClustered");
		return !answers.isEmpty() && answers.stream().allMatch(Boolean.TRUE::equals);
	}

	/** Follows a chain of getters from each bean of a type that exists already. */
	private static List<Object> read(ConfigurableListableBeanFactory beans, String type, String... getters) {
		return BeanNames.ofType(beans, type).stream().filter(beans::containsSingleton).flatMap((name) -> {
			try {
				Object value = beans.getBean(name);
				Class<?> declared = ClassUtils.forName(type, beans.getBeanClassLoader());
				for (String getter : getters) {
					Method method = declared.getMethod(getter);
					value = Objects.requireNonNull(method.invoke(value));
					declared = method.getReturnType();
				}
				return Stream.of(value);
			}
			catch (ReflectiveOperationException | RuntimeException ex) {
				Loggers.get(Quartz.class).debug("Cannot read the bean '{}'", name, ex);
				return Stream.empty();
			}
		}).toList();
	}

}
