package com.example.bank;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import jakarta.persistence.EntityManagerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;

/** One running instance of a {@link Bank}, which has all {@link Program programs}. */
final class Branch implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	private final Access access;

	private final List<WarnOnce> warnings = new ArrayList<>();

	Branch(Class<?> application, String library, List<String> properties) {
		this.context = new SpringApplicationBuilder(application).sources(Program.beans().toArray(Class<?>[]::new))
			.web(WebApplicationType.NONE)
			.properties(TestTimeouts.properties())
			// Without it, a run waits only three seconds for the control lock of its job
			.properties("lock.store-timeout=" + TestTimeouts.NODE_TIMEOUT.toSeconds() + "s")
			.properties("spring.application.name=bank", "spring.datasource.hikari.minimum-idle=2",
					"lock.restart-guard=0", "lock.fence-wait-time=" + TestTimeouts.LIMIT.toSeconds() + "s",
					"lock.leader.drain-timeout=" + TestTimeouts.LIMIT.toSeconds() + "s", "lock.leader.cooldown=1ms",
					"lock.leader.retry-interval=20ms", "lock.refresh-entities=true")
			.properties(properties.toArray(String[]::new))
			.run();
		this.access = this.context.getBean(library, Access.class);
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		for (String name : this.context.getBeanFactory().getSingletonNames()) {
			findWarnings(this.context.getBeanFactory().getSingleton(name), seen);
		}
		stepBack();
	}

	private void findWarnings(Object owner, Set<Object> seen) {
		if (owner instanceof WarnOnce found) {
			this.warnings.add(found);
		}
		else if (owner != null && owner.getClass().getName().startsWith("io.quorumlock.") && seen.add(owner)) {
			ReflectionUtils.doWithFields(owner.getClass(), (field) -> {
				ReflectionUtils.makeAccessible(field);
				findWarnings(field.get(owner), seen);
			}, (field) -> !Modifier.isStatic(field.getModifiers())
					&& field.getDeclaringClass().getName().startsWith("io.quorumlock."));
		}
	}

	/**
	 * Lets the next call earn its own warnings, as if the application had just started.
	 */
	void forgetWarnings() {
		this.warnings.forEach(WarnOnce::reset);
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	int read() {
		return this.access.read().getAsInt();
	}

	void write(int balance) {
		this.access.write().accept(balance);
	}

	void deposit() {
		inTransaction(() -> write(read() + 1));
	}

	/** Runs work in a transaction on the database of the account, or joins that one. */
	void inTransaction(Runnable work) {
		inTransaction((settings) -> {
		}, work);
	}

	void inTransaction(Consumer<TransactionTemplate> settings, Runnable work) {
		TransactionTemplate template = template("transactionManager");
		settings.accept(template);
		template.executeWithoutResult((status) -> work.run());
	}

	/** Runs work in a transaction of the other manager, in a bank that has two. */
	void inOrderTransaction(Runnable work) {
		template("ordersManager").executeWithoutResult((status) -> work.run());
	}

	private TransactionTemplate template(String manager) {
		return new TransactionTemplate(this.context.getBean(manager, PlatformTransactionManager.class));
	}

	/** Runs work within the interceptor of {@code spring.jpa.open-in-view}. */
	void inView(Runnable work) {
		OpenEntityManagerInViewInterceptor view = new OpenEntityManagerInViewInterceptor();
		view.setEntityManagerFactory(bean(EntityManagerFactory.class));
		WebRequest request = new ServletWebRequest(new MockHttpServletRequest());
		view.preHandle(request);
		try {
			work.run();
		}
		finally {
			view.afterCompletion(request, null);
		}
	}

	Leadership role() {
		return bean(LeaderElection.class).leadership(LockWays.ROLE);
	}

	/** Campaigns for the role, and waits until this branch leads. */
	void lead() {
		role().command(new LeadershipCommand.Resume(PauseReason.OPERATOR));
		Await.until("the branch leads", role()::isLeader);
	}

	/** Stops campaigning. A leader gives up its role as soon as its work has ended. */
	void stepBack() {
		role().command(new LeadershipCommand.Pause(PauseReason.OPERATOR)).toCompletableFuture().join();
		Await.until("the branch starts no more work", () -> !role().isLeader());
	}

	@Override
	public void close() {
		this.context.close();
	}

}
