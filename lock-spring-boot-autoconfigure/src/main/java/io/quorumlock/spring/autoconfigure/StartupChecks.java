package io.quorumlock.spring.autoconfigure;

import java.util.List;

import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.LockUsage;
import io.quorumlock.spring.autoconfigure.store.NoStoreCheck;
import io.quorumlock.spring.autoconfigure.store.UnsupportedStoreCheck;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.leader.Quartz;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.spring.listener.UnmanagedListenerCheck;
import io.quorumlock.spring.method.AnnotatedBeans;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.LeasedMethod;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

/**
 * Runs the checks of the application at startup, each at the earliest moment at which it
 * can know its answer. The methods are in the order in which Spring calls them.
 */
final class StartupChecks
		implements SmartInitializingSingleton, SmartLifecycle, ApplicationListener<ContextRefreshedEvent> {

	/** The name of this bean, which each context with the library's advice has. */
	static final String NAME = "io.quorumlock.lockStartupChecks";

	private final AnnotatedMethodScanner scanner;

	private final LockProperties properties;

	private final ConfigurableApplicationContext context;

	private final ConfigurableListableBeanFactory beans;

	private final ContextHierarchyCheck hierarchy = new ContextHierarchyCheck();

	private volatile boolean running;

	StartupChecks(AnnotatedMethodScanner scanner, LockProperties properties, ConfigurableApplicationContext context) {
		this.scanner = scanner;
		this.properties = properties;
		this.context = context;
		this.beans = context.getBeanFactory();
	}

	@Override
	public void afterSingletonsInstantiated() {
		// This check comes first, because it would take the dependencies that order the
		// shutdown for injections
		UnsupportedStoreCheck.check(this.beans, this.properties);
		AnnotatedBeans annotated = this.scanner.scan();
		new ShutdownOrder(this.beans).register(annotated.names());
		LateRoles late = new LateRoles(this.scanner.inspection(LeaderInspection.class), this.beans);
		UnprotectedWorkCheck unprotected = new UnprotectedWorkCheck(this.beans, annotated);
		unprotected.checkDefinitions();
		this.scanner.createdClasses().listen((type) -> {
			unprotected.check(type);
			late.add(type);
		});
		Quartz.jobClasses(this.beans).forEach(late::add);
		containers().inspectBindings(annotated);
		List<LeasedMethod> methods = annotated.methods();
		new Resilience4jCheck(this.beans).check(methods);
		SchedulingCheck.check(methods, this.beans, this.context.getEnvironment());
		if (!this.properties.locks().isEmpty() && LockUsage.usesTemplate(this.beans)) {
			// The template would find an invalid time only at its first call
			this.properties.locks().keySet().forEach(this.beans.getBean(LockSettings.class)::times);
		}
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	@Override
	public void start() {
		NoStoreCheck.check(this.beans, this.properties);
		this.running = true;
	}

	// An @EventListener would miss a child that is refreshed while its parent starts
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		ApplicationContext source = event.getApplicationContext();
		// Spring holds early events back, so their context may be closed by now
		if (source instanceof ConfigurableApplicationContext configurable && !configurable.isActive()) {
			return;
		}
		// All ancestors of a context receive its event, and the nearest handles it
		if (source.containsBean(NAME) && source.getBean(NAME) == this) {
			this.hierarchy.checkFamilyOf(source);
		}
	}

	@EventListener
	void onReady(ApplicationReadyEvent event) {
		new UnmanagedListenerCheck(this.scanner.inspection(LeaderInspection.class), containers(), this.context)
			.onApplicationEvent(event);
	}

	private RoleContainers containers() {
		return this.beans.getBean("io.quorumlock.lockLeaderContainers", RoleContainers.class);
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
