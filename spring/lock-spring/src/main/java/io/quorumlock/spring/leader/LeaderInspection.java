package io.quorumlock.spring.leader;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.AnnotatedMethods;
import io.quorumlock.spring.method.BeanFactoryMethodCheck;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.spring.method.MethodInspection;
import io.quorumlock.spring.method.ProxyInterceptionCheck;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import org.slf4j.Logger;

/**
 * Inspects the {@link LeaderOnly} methods at startup. It reports mistakes in their use,
 * registers their jobs, and collects the roles to campaign for and the methods to call
 * when a role is granted.
 */
public final class LeaderInspection extends MethodInspection<LeaderDefinition> {

	private static final Logger logger = Loggers.get(LeaderInspection.class);

	private static final Set<Class<?>> END_OF_TERM = Set.of(LeadershipRevoking.class, LeadershipRevoked.class);

	private final Set<String> roles = ConcurrentHashMap.newKeySet();

	private final Set<RunOnGrantMethod> runsOnGrant = ConcurrentHashMap.newKeySet();

	private final Set<ThrowingListener> throwingListeners = new CopyOnWriteArraySet<>();

	private final Set<String> warnings = new CopyOnWriteArraySet<>();

	private final Set<Class<?>> scanned = ConcurrentHashMap.newKeySet();

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final LeaderDefinitionReader reader;

	private final BooleanSupplier leaderElection;

	public LeaderInspection(LeaderDefinitionReader reader, ProxyInterceptionCheck proxies,
			BooleanSupplier leaderElection) {
		super(LeaderOnly.class, reader, proxies);
		this.reader = reader;
		this.leaderElection = leaderElection;
	}

	/** Returns the roles of the inspected methods, and those that were added. */
	public Set<String> roles() {
		return Set.copyOf(this.roles);
	}

	/** Returns the role of a {@code @LeaderOnly} method. */
	public String roleOf(Class<?> type, Method method) {
		return this.reader.role(type, method);
	}

	/** Adds a role that the application needs although no annotation names it. */
	public void addRole(String role) {
		this.roles.add(role);
	}

	/**
	 * Returns the listeners that throw on a follower although their author has not set
	 * {@code onFollower}.
	 */
	public List<ThrowingListener> throwingListeners() {
		return List.copyOf(this.throwingListeners);
	}

	/**
	 * Inspects a class that the scan of the bean definitions may have missed. A mistake
	 * in an annotation is left to the first call, because the application is running.
	 * @return the roles of the class, or none if the scan has seen it
	 */
	public Set<String> inspectLate(Class<?> type) {
		if (this.scanned.contains(type)) {
			return Set.of();
		}
		Set<String> found = new TreeSet<>();
		for (Method method : AnnotatedMethods.of(type, LeaderOnly.class)) {
			String role = this.reader.role(type, method);
			found.add(role);
			// The scan may have found the method in an interface of the class
			if (LeaderDefinitionReader.annotation(type, method).runOnGrant()
					&& runsOnGrant(role).stream().noneMatch((run) -> isCalledAs(run.method().method(), type, method))) {
				this.warnOnce.about(method)
					.addKeyValue("role", role)
					.log("{} is not called when this instance becomes the leader, because no bean definition shows "
							+ "its class. Make the object a bean, and let its @Bean method return the class",
							InvalidAnnotation.describe(type, method));
			}
		}
		return found;
	}

	private static boolean isCalledAs(Method known, Class<?> type, Method method) {
		return known.getDeclaringClass().isAssignableFrom(type) && known.getName().equals(method.getName());
	}

	List<RunOnGrantMethod> runsOnGrant(String role) {
		return this.runsOnGrant.stream().filter((run) -> run.role().equals(role)).toList();
	}

	@Override
	protected void check(LeaderDefinition definition, Class<?> type, Method method,
			Consumer<InvalidAnnotation> mistakes) {
		this.roles.add(definition.role());
		this.scanned.add(type);
		if (!definition.runOnGrant() && StartupCallback.is(type, method)) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					"it is called while the application starts, when no instance leads yet, so it would never run",
					ProxyInterceptionCheck.RUN_ON_GRANT));
		}
		checkListener(definition, InvalidAnnotation.describe(type, method));
		List<Class<?>> events = StartupCallback.events(type, method);
		if (!events.isEmpty() && END_OF_TERM.containsAll(events) && definition.refusal().skipsByDefault()) {
			this.warnings.add(InvalidAnnotation.describe(type, method) + " listens to the end of a term, when "
					+ "@LeaderOnly already skips the calls of that role. Remove @LeaderOnly, because only the leader "
					+ "gets these events. If it waits for another role, write onFollower = SKIP");
		}
		if (BeanFactoryMethodCheck.createsFunction(method) || BeanFactoryMethodCheck.runsAtStartup(type, method)) {
			this.warnings.add(onBeanMethod(type, method).toString());
		}
		this.warnings.addAll(definition.style().warnings(new LeasedMethod(LeaderOnly.class, type, method)));
		if (!this.leaderElection.getAsBoolean()) {
			mistakes.accept(InvalidAnnotation.of(type, method, "there is no LeaderElection bean",
					InvalidAnnotation.ADD_STORE + ", define a LeaderElection bean, or set lock.enabled=false to run "
							+ "the method on every instance. If you have set lock.nodes, begin each address with "
							+ "its scheme"));
		}
	}

	/** Describes the mistake of putting {@code @LeaderOnly} on a {@code @Bean} method. */
	public static InvalidAnnotation onBeanMethod(Class<?> type, Method method) {
		return InvalidAnnotation.of(type, method,
				"it is a @Bean method, so @LeaderOnly applies to the creation of the bean and not to its work. On "
						+ "a follower the bean is not created, and no instance leads while the application starts",
				"Move the work into a method of another bean, put @LeaderOnly on that method, and call it from the "
						+ "bean, as in '(input) -> service.work(input)'. For work at startup, as in a "
						+ "CommandLineRunner, remove the @Bean method and use @LeaderOnly(runOnGrant = true)");
	}

	private void checkListener(LeaderDefinition definition, String name) {
		LeaderDefinition.Refusal refusal = definition.refusal();
		if (ListenerKind.isReactiveStreamFunction(refusal.type(), refusal.method())) {
			// Its binding stays stopped, and has a remedy of its own
			return;
		}
		if (refusal.listener() == ListenerKind.MANAGED) {
			if (definition.style().fallback() != null) {
				this.warnings.add("The fallback method of " + name + " is never called, because the listener's "
						+ "container runs only on the leader. Remove fallbackMethod");
			}
		}
		else if (refusal.listener() == ListenerKind.ENDPOINT) {
			if (refusal.skipsByDefault()) {
				this.warnings.add(name + " is an endpoint of Spring Integration, so each message that a follower takes "
						+ "is skipped and lost. Set onFollower = THROW, switch off the automatic startup of the "
						+ "endpoint that polls or receives the messages, and call LeaderContainers.add(\""
						+ definition.role() + "\", endpoint). If every instance has the same messages, write "
						+ "onFollower = SKIP. See the page 'Leaders and listeners' of the reference");
			}
		}
		else if (refusal.listener() != ListenerKind.NONE && !refusal.chosen()) {
			this.throwingListeners.add(new ThrowingListener(name, definition.role(), refusal.listener()));
		}
		else if (refusal.chosen() && refusal.onFollower() == OnFollower.SKIP) {
			this.warnings.add(name + " is a message listener with onFollower = SKIP, so each message that a follower "
					+ "receives counts as handled and is lost. Remove onFollower unless that is intended");
		}
	}

	@Override
	protected void end() {
		this.warnings.forEach(logger::warn);
	}

	@Override
	protected void found(LeaderDefinition definition, String bean, Class<?> type, Method method) {
		BeanMethod call = new BeanMethod(bean, method);
		if (definition.runOnGrant()) {
			this.runsOnGrant.add(new RunOnGrantMethod(definition.role(), call));
		}
		if (definition.job() != null) {
			definition.job().register(new JobLock.Role(definition.role()), call);
		}
	}

	/** A listener whose container is not managed, and which throws on a follower. */
	public record ThrowingListener(String name, String role, ListenerKind kind) {

	}

}
