package io.quorumlock.spring.autoconfigure;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.election.EventStamp;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoked;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LockListener;
import io.quorumlock.spring.autoconfigure.actuate.LockAuditAutoConfiguration;
import io.quorumlock.spring.event.StartupEventPublisher;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests for the events that occur while the application context is being refreshed. */
class EventsOfTheStartTests {

	private static final String MULTICASTER = "applicationEventMulticaster";

	private final CounterDatabase database = new CounterDatabase();

	private final GenericApplicationContext context = new AnnotationConfigApplicationContext();

	/** A listener that exists before the context does. */
	private final Bean first = new Bean();

	private final Log log = new Log();

	private final List<Thread> creators = new CopyOnWriteArrayList<>();

	private final SpringApplicationBuilder application = new SpringApplicationBuilder(TransactionalApplication.class)
		.web(WebApplicationType.NONE)
		.contextFactory((type) -> this.context)
		.registerShutdownHook(false)
		.initializers(new Unhurried())
		.listeners(this.first)
		.properties(this.database.property(), "spring.main.banner-mode=off", "spring.application.name=shop",
				"lock.restart-guard=0");

	@AfterEach
	void close() {
		this.context.close();
		this.database.close();
	}

	@ParameterizedTest
	@CsvSource({ "method, eager", "method, lazy", "method, all lazy", "bean, eager", "bean, lazy", "bean, all lazy" })
	void laterListenerIsCreatedByTheStartingThreadAndGetsEachEventOnce(String kind, String creation) {
		duringStart(() -> {
			lock("a");
			lock("b");
			this.first.await("a", "b");
		});
		listener(kind, creation.equals("lazy"));
		this.application.properties("spring.main.lazy-initialization=" + creation.equals("all lazy")).run();
		this.log.await("a", "b");
		lock("c");
		this.log.await("a", "b", "c");
		this.first.await("a", "b", "c");
		assertThat(this.creators).containsExactly(Thread.currentThread());
	}

	@Test
	void lazyListenerOfAnEventThatIsStillQueuedIsCreatedByTheStartingThread() {
		CompletableFuture<Void> started = new CompletableFuture<>();
		this.application.listeners(ApplicationListener.forPayload((LeaseEvent.Acquired event) -> started.join()));
		duringStart(() -> lock("a"));
		this.context.registerBean("releases", Releases.class, () -> created(new Releases(this.log)),
				(definition) -> definition.setLazyInit(true));
		this.application.run();
		started.complete(null);
		this.log.await("released");
		assertThat(this.creators).containsExactly(Thread.currentThread());
	}

	@Test
	void startMayWaitForEachKindOfExistingListener() {
		Log lambda = new Log();
		Log payload = new Log();
		Log direct = new Log();
		listener("bean", false);
		duringStart(() -> {
			ApplicationListener<PayloadApplicationEvent<LeaseEvent.Acquired>> typed = (event) -> lambda
				.add(event.getPayload().lock().name());
			this.context.addApplicationListener(typed);
			this.context.addApplicationListener(
					ApplicationListener.forPayload((LeaseEvent.Acquired event) -> payload.on(event)));
			this.context.getBean(ApplicationEventMulticaster.class).addApplicationListener(new Bean(direct));
			lock("a");
			Stream.of(this.log, lambda, payload, direct).forEach((each) -> each.await("a"));
			// A ClassCastException of the lambdas would end the term
			lead();
			this.first.await("a", "granted");
		});
		this.context.registerBean(ApplicationRunner.class, () -> (arguments) -> {
			lock("b");
			Stream.of(lambda, payload).forEach((each) -> each.await("a", "b"));
		});
		this.application.properties("lock.leader.on-granted-failure=step-down", "lock.leader.warm-up=true").run();
		Await.until("it leads", () -> election().leadership("reports").isLeader());
		this.log.await("a", "granted", "b");
	}

	@Test
	void startMayWaitForAListenerThatWasCreatedAfterTheEvent() {
		duringStart(() -> {
			lock("a");
			this.first.await("a");
		});
		listener("bean", false);
		duringStart(() -> this.log.await("a"));
		this.application.run();
	}

	@ParameterizedTest
	@ValueSource(strings = { "method", "bean" })
	void startMayWaitForALazyListenerOnceAllOtherBeansExist(String kind) {
		listener(kind, true);
		this.context.registerBean(SmartLifecycle.class, () -> new Phase(() -> {
			lead();
			this.log.await("granted");
		}));
		this.application.run();
		lock("a");
		this.log.await("granted", "a");
	}

	@Test
	void listenersThatThrowOrCannotBeCreatedAffectNeitherTheStartNorOthers() {
		this.context.registerBean("throwing", Methods.class, () -> new Methods(new Failing()));
		duringStart(() -> {
			this.context.addApplicationListener(new Bean(new Failing()));
			lock("a");
			lock("b");
			this.first.await("a", "b");
		});
		listener("method", false);
		this.context.registerBean("broken", Releases.class, () -> {
			throw new IllegalStateException("Broken on purpose");
		}, (definition) -> definition.setLazyInit(true));
		this.application.run();
		this.log.await("a", "b");
	}

	@Test
	void laterListenerThatBlocksDoesNotHoldUpTheStart() {
		CompletableFuture<Void> started = new CompletableFuture<>();
		duringStart(() -> {
			lead();
			this.first.await("granted");
		});
		this.context.registerBean(Methods.class, () -> new Methods(new Log() {
			@Override
			void add(String entry) {
				started.join();
				EventsOfTheStartTests.this.log.add(entry);
			}
		}));
		this.application.run();
		started.complete(null);
		this.log.await("granted");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void exceptionForAGrantEndsTheTermIfThatIsConfigured(boolean listenerExists) {
		duringStart(() -> {
			if (listenerExists) {
				this.context.getBean("failing");
			}
			lead();
			Await.until("it was elected", () -> !this.first.log.entries.isEmpty());
		});
		this.context.registerBean("failing", Bean.class, () -> new Bean(new Failing()));
		this.application.properties("lock.leader.on-granted-failure=step-down").run();
		Await.until("it has stepped down", () -> this.first.log.entries.contains("revoked"));
	}

	@Test
	void grantsAndRevocationsAlternateForEveryListener() {
		Log bean = new Log();
		duringStart(() -> {
			lead();
			this.first.await("granted");
			election().leadership("reports").command(new LeadershipCommand.Pause(PauseReason.SUSPENDED));
			this.first.await("granted", "revoked");
			election().leadership("reports").command(new LeadershipCommand.Resume(PauseReason.SUSPENDED));
		});
		this.context.registerBean(Bean.class, () -> new Bean(bean));
		listener("method", false);
		this.application.run();
		this.first.await("granted", "revoked", "granted");
		election().leadership("reports").command(new LeadershipCommand.Pause(PauseReason.SUSPENDED));
		Stream.of(this.first.log, bean, this.log)
			.forEach((each) -> each.await("granted", "revoked", "granted", "revoked"));
	}

	@Test
	void fullBacklogDropsTheOldestTermAsAWhole() {
		duringStart(() -> {
			StartupEventPublisher publisher = new StartupEventPublisher(this.context);
			for (int i = 0; i < 10_001; i++) {
				EventStamp stamp = new EventStamp("reports", i / 2, "shop", i, Instant.EPOCH, () -> false);
				publisher.publishEvent((i % 2 == 0) ? new LeadershipGranted(stamp, null, GrantCause.VACANT)
						: new LeadershipRevoked(stamp, RevokeCause.STEP_DOWN, true, 0));
			}
		});
		listener("method", true);
		this.application.run();
		Await.until("all have arrived", this.log.entries::size, (size) -> size == 9_999);
		assertThat(this.log.entries).startsWith("granted", "revoked").endsWith("revoked", "granted");
		assertThat(this.first.log.entries).hasSize(10_001);
	}

	@Test
	void executorAndErrorHandlerOfTheApplicationAreUsed() {
		Log errors = new Log();
		ThreadLocal<Boolean> inExecutor = ThreadLocal.withInitial(() -> false);
		SimpleApplicationEventMulticaster own = new SimpleApplicationEventMulticaster();
		own.setErrorHandler((error) -> errors.add(error.getMessage() + " " + inExecutor.get()));
		own.setTaskExecutor((task) -> {
			inExecutor.set(true);
			task.run();
			inExecutor.remove();
		});
		this.context.registerBean(MULTICASTER, ApplicationEventMulticaster.class, () -> own);
		duringStart(() -> {
			own.addApplicationListener(new Bean(new Failing()));
			lock("a");
			errors.await("a true");
		});
		this.context.registerBean(Methods.class, () -> new Methods(new Failing()));
		this.application.run();
		errors.await("a true", "a true");
	}

	@Test
	void multicasterOfAnotherClassIsNeverBypassed() {
		this.context.registerBean(MULTICASTER, ApplicationEventMulticaster.class,
				() -> new SimpleApplicationEventMulticaster() {
					@Override
					public void multicastEvent(ApplicationEvent event, ResolvableType type) {
						new Bean(EventsOfTheStartTests.this.log).onApplicationEvent(event);
						super.multicastEvent(event, type);
					}
				});
		duringStart(() -> {
			lock("a");
			this.log.await("a");
		});
		this.application.run();
	}

	@Test
	void parentGetsEachEventAtOnceAndOnlyOnce() {
		Bean inherited = new Bean();
		try (GenericApplicationContext parent = new GenericApplicationContext()) {
			parent.addApplicationListener(inherited);
			parent.refresh();
			this.context.setParent(parent);
			duringStart(() -> {
				lock("a");
				inherited.await("a");
			});
			listener("method", false);
			this.application.run();
			lock("b");
			this.log.await("a", "b");
			inherited.await("a", "b");
		}
	}

	@Test
	void applicationThatEndsAtOnceStillGetsTheEvents() {
		duringStart(() -> {
			lock("a");
			this.first.await("a");
		});
		listener("method", true);
		this.application.run().close();
		this.log.await("a");
	}

	@Test
	void failedStartIsAuditedAndLeavesNoThread() {
		List<Thread> before = threads();
		this.context.registerBean(LockListener.class, () -> this.log::on);
		duringStart(() -> {
			lock("a");
			this.log.await("a");
			AuditEventRepository audit = this.context.getBean(AuditEventRepository.class);
			Await.until("it is audited", () -> audit.find(null, null, null).stream().map(AuditEvent::getType).toList(),
					(types) -> types.contains("LOCK_RELEASED"));
			throw new IllegalStateException("Broken on purpose");
		});
		listener("bean", false);
		this.application.sources(LockAuditAutoConfiguration.class).properties("lock.audit.type=memory");
		assertThatException().isThrownBy(this.application::run).withStackTraceContaining("Broken on purpose");
		Await.until("the threads have ended", EventsOfTheStartTests::threads, before::containsAll);
		assertThat(this.creators).isEmpty();
	}

	private static List<Thread> threads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().equals("lock-startup-events"))
			.toList();
	}

	/** Adds a bean whose creation does the work. Beans are created in this order. */
	private void duringStart(Runnable work) {
		this.context.registerBean("work" + this.context.getBeanDefinitionCount(), Work.class, () -> {
			work.run();
			return new Work();
		}, (definition) -> definition.setLazyInit(false));
	}

	private void listener(String kind, boolean lazy) {
		if (kind.equals("method")) {
			this.context.registerBean("listener", Methods.class, () -> created(new Methods(this.log)));
		}
		else {
			this.context.registerBean("listener", Payloads.class, () -> created(new Payloads(this.log)));
		}
		if (lazy) {
			this.context.getBeanDefinition("listener").setLazyInit(true);
		}
	}

	private <T> T created(T listener) {
		this.creators.add(Thread.currentThread());
		return listener;
	}

	private void lock(String name) {
		LeaseRequest request = LeaseRequest.of(name).withWaitTime(TestTimeouts.LIMIT);
		this.context.getBean(LockManager.class).acquireAsync(request).toCompletableFuture().join().close();
	}

	private void lead() {
		election().campaign("reports");
	}

	private LeaderElection election() {
		return this.context.getBean(LeaderElection.class);
	}

	record Work() {
	}

	record Phase(Runnable work) implements SmartLifecycle {

		@Override
		public void start() {
			this.work.run();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	/** Notes the names of acquired locks, and the beginnings and ends of terms. */
	static class Log {

		final List<String> entries = new CopyOnWriteArrayList<>();

		void on(Object event) {
			if (event instanceof LeaseEvent.Acquired acquired && acquired.lock().name().length() == 1) {
				add(acquired.lock().name());
			}
			else if (event instanceof LeadershipGranted || event instanceof LeadershipRevoked) {
				add((event instanceof LeadershipGranted) ? "granted" : "revoked");
			}
		}

		void add(String entry) {
			this.entries.add(entry);
		}

		void await(String... expected) {
			Await.until("the events have arrived", () -> this.entries, (seen) -> seen.size() >= expected.length);
			assertThat(this.entries).containsExactly(expected);
		}

	}

	static class Failing extends Log {

		@Override
		void add(String entry) {
			throw new IllegalStateException(entry);
		}

	}

	record Bean(Log log) implements ApplicationListener<ApplicationEvent> {

		Bean() {
			this(new Log());
		}

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			if (event instanceof PayloadApplicationEvent<?> wrapper) {
				this.log.on(wrapper.getPayload());
			}
		}

		void await(String... expected) {
			this.log.await(expected);
		}

	}

	/** Listens to no event of Spring, which would create it. */
	record Payloads(Log log) implements ApplicationListener<PayloadApplicationEvent<?>> {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<?> event) {
			this.log.on(event.getPayload());
		}

	}

	record Methods(Log log) {

		@EventListener({ LeaseEvent.Acquired.class, LeadershipGranted.class, LeadershipRevoked.class })
		void on(Object event) {
			this.log.on(event);
		}

	}

	record Releases(Log log) {

		@EventListener(LeaseEvent.Released.class)
		void on() {
			this.log.add("released");
		}

	}

}
