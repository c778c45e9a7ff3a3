package io.quorumlock.spring.actuate.health;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.MovedType;
import io.quorumlock.time.LogThrottle;
import org.slf4j.Logger;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.util.ReflectionUtils;

/**
 * Creates a {@code HealthIndicator} for the version of Spring Boot in use. The interface
 * is in different packages in Spring Boot 3.5 and 4, so the indicator is a JDK proxy.
 */
public final class HealthIndicatorFactoryBean implements FactoryBean<Object> {

	private static final Logger logger = Loggers.get(HealthIndicatorFactoryBean.class);

	private final LogThrottle failures = new LogThrottle(logger);

	private final Class<?> indicator = MovedType.HEALTH_INDICATOR.find(getClass().getClassLoader()).orElseThrow();

	private final Class<?> health = MovedType.HEALTH.find(getClass().getClassLoader()).orElseThrow();

	private final Supplier<Callable<HealthReport>> check;

	/**
	 * Creates the factory. Spring creates a factory bean early to ask for its type, so
	 * the check is supplied only when the indicator itself is created.
	 */
	public HealthIndicatorFactoryBean(Supplier<Callable<HealthReport>> check) {
		this.check = check;
	}

	@Override
	public Class<?> getObjectType() {
		return this.indicator;
	}

	@Override
	public Object getObject() {
		Callable<HealthReport> target = this.check.get();
		return Proxy.newProxyInstance(this.indicator.getClassLoader(), new Class<?>[] { this.indicator },
				(proxy, method, arguments) -> {
					if (method.getDeclaringClass() == Object.class) {
						return ReflectionUtils.isEqualsMethod(method) ? proxy == arguments[0]
								: method.invoke(target, arguments);
					}
					return method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments)
							: health(report(target));
				});
	}

	private HealthReport report(Callable<HealthReport> check) {
		try {
			return check.call();
		}
		catch (Exception ex) {
			this.failures.atWarn()
				.setCause(ex)
				.log("The health check of locks or roles failed. Look at the cause. If the check has not ended in "
						+ "time, take a thread dump");
			return new HealthReport(HealthReport.Status.DOWN,
					Map.of("error", ex.getClass().getName() + ": " + ex.getMessage()));
		}
	}

	private Object health(HealthReport report) throws ReflectiveOperationException {
		Object builder = this.health.getMethod(switch (report.status()) {
			case UP -> "up";
			case DOWN -> "down";
			case OUT_OF_SERVICE -> "outOfService";
		}).invoke(null);
		builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
		return builder.getClass().getMethod("build").invoke(builder);
	}

}
