package io.quorumlock.spring.leader;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.BeanFactoryMethodCheck;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.ListenerKind;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Warns if a follower skips a call that the leader does not make. Skipping is right only
 * if every instance makes the same call, as with a schedule. Whether that is so depends
 * on the caller, which no check at startup can see.
 * <p>
 * Each method gets at most one warning, and none if its author has written
 * {@code onFollower}. This class is thread-safe.
 */
public final class CallerCheck {

	private static final List<String> MESSAGES = List.of("org.springframework.messaging.handler.invocation.",
			"org.springframework.integration.handler.", "org.springframework.data.redis.stream.");

	/** Redis sends each message of a channel to all instances. */
	private static final String BROADCAST = "org.springframework.data.redis.listener.";

	private static final String REQUEST = "org.springframework.web.method.support.InvocableHandlerMethod.";

	private static final String STARTUP = "org.springframework.boot.SpringApplication.run";

	private static final Logger logger = Loggers.get(CallerCheck.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final Map<Method, AtomicLong> skips = new ConcurrentHashMap<>();

	private final Supplier<Boolean> isQuartzClustered;

	private final Supplier<CompletableFuture<Void>> startup;

	/** Whether a Quartz job has waited in vain for the end of the startup. */
	private volatile boolean isStartupSlow;

	/** Creates a check, which looks up no bean before a Quartz job runs. */
	public CallerCheck(ConfigurableListableBeanFactory beans) {
		this.isQuartzClustered = SingletonSupplier.of(() -> Quartz.isClustered(beans));
		this.startup = SingletonSupplier.of(() -> {
			RoleCampaigns campaigns = beans.getBeanProvider(RoleCampaigns.class).getIfUnique();
			return (campaigns != null) ? campaigns.startup() : CompletableFuture.completedFuture(null);
		});
	}

	/**
	 * Prepares a call that Quartz makes. A clustered Quartz is reported on the leader
	 * too, so that the warning comes before a run is lost.
	 */
	void beforeCall(LeaderDefinition definition) {
		if (!isFromQuartz(definition)) {
			return;
		}
		if (this.isQuartzClustered.get()) {
			warn(definition, "is called by a clustered Quartz, which fires each trigger on one instance only. If that "
					+ "instance is a follower, the run is lost. Remove @LeaderOnly, or use @DistributedLock instead");
		}
		if (!this.isStartupSlow) {
			awaitStartup();
		}
	}

	/** Quartz starts before the campaigns, and does not repeat a run that was skipped. */
	private void awaitStartup() {
		try {
			Waits.get(this.startup.get(), QuorumLeaderElection.FIRST_ATTEMPT_LIMIT);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			this.isStartupSlow = true;
		}
	}

	/**
	 * Looks at a call that was skipped. Followers skip calls all the time, so this reads
	 * the stack only for the first, second, fourth, eighth and so on of each method.
	 */
	void skipped(LeaderDefinition definition, Leadership leadership) {
		LeaderDefinition.Refusal refusal = definition.refusal();
		// Listeners have been checked at startup
		if (refusal.listener() == ListenerKind.NONE && Long.bitCount(
				this.skips.computeIfAbsent(refusal.method(), (first) -> new AtomicLong()).incrementAndGet()) == 1) {
			String problem = problem(definition, leadership);
			if (problem != null) {
				warn(definition, "was skipped " + problem);
			}
		}
	}

	private @Nullable String problem(LeaderDefinition definition, Leadership leadership) {
		if (isFromQuartz(definition) && !this.startup.get().isDone()) {
			return "because Quartz called it while the application was starting. Unless another instance leads "
					+ "already, that run is lost. Set spring.quartz.startup-delay to more than the startup takes";
		}
		List<Lease> held = LeaseScope.all();
		if (held.stream().map(Lease::lock).anyMatch((lock) -> lock.isRole() && !lock.equals(definition.lock()))) {
			return "in the work of another role, which may have another leader, so no instance does its work. Give "
					+ "both methods the same role";
		}
		if (RunScope.bound() != null || held.stream().anyMatch(RunScope.Carrier.class::isInstance)) {
			return "in a job that runs on one instance only, so no instance does its work. Give the job @LeaderOnly "
					+ "with the same role";
		}
		List<String> calls = StackWalker.getInstance()
			.walk((frames) -> frames.map((frame) -> frame.getClassName() + "." + frame.getMethodName()).toList());
		// The inspection reports a @Bean method, with a remedy that suits it
		if (calls.contains(STARTUP) && !leadership.status().campaigning() && !definition.runOnGrant()
				&& !BeanFactoryMethodCheck.runsAtStartup(definition.refusal().type(), definition.refusal().method())) {
			if (ListenerKind.takesPublisher(definition.refusal().method())) {
				return "at startup, so nobody reads its publisher, and a binding of Spring Cloud Stream discards every "
						+ "message. Let the method and its function take one message at a time, and add the binding to "
						+ "LeaderContainers";
			}
			return "while the application was starting. Every instance is a follower then, so no instance does its "
					+ "work. Call it from a method with @LeaderOnly(runOnGrant = true)";
		}
		if (MESSAGES.stream().anyMatch((prefix) -> has(calls, prefix)) && !has(calls, BROADCAST)) {
			return "while a message was being handled. Unless every instance receives that message, its work is lost. "
					+ "Put @LeaderOnly with the same role on the listener";
		}
		// A method with a result tells its caller that it was skipped
		if (has(calls, REQUEST) && definition.refusal().method().getReturnType() == void.class) {
			return "in a web request, which only this instance has received, so no instance does its work. Use "
					+ "@DistributedLock instead, or set onFollower = THROW to let the request fail";
		}
		return null;
	}

	private static boolean has(List<String> calls, String prefix) {
		return calls.stream().anyMatch((call) -> call.startsWith(prefix));
	}

	private static boolean isFromQuartz(LeaderDefinition definition) {
		return Quartz.isOnWorker() || Quartz.isJob(definition.refusal().method());
	}

	private void warn(LeaderDefinition definition, String problem) {
		LeaderDefinition.Refusal refusal = definition.refusal();
		if (this.warnOnce.claim(refusal.method()) && refusal.skipsByDefault()) {
			logger.atWarn()
				.addKeyValue("role", definition.role())
				.log("The @LeaderOnly method {} {}. If skipping it is intended, write onFollower = SKIP",
						InvalidAnnotation.describe(refusal.type(), refusal.method()), problem);
		}
	}

}
