package io.quorumlock.verification.actuator.alerts;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.job.Jobs;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.LockMonitor;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.PrometheusServer;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.ServerClock;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.actuator.alerts.MonitoredShop.Work;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Provokes each alert of the rules under a real Prometheus, on an instance that has just
 * started with three real Redis servers. An alert for an event has to fire after the
 * first such event.
 */
@RealTime
@Installed({ PrometheusServer.PROGRAM, "cc" })
class PrometheusAlertsTests {

	private final int port = FreePorts.next();

	private final int otherPort = FreePorts.next();

	private final PrometheusServer prometheus = PrometheusServer.start(OperationsFiles.shortenedRules(),
			List.of(this.port, this.otherPort));

	private final RedisQuorum servers = RedisQuorum.start(3);

	/** What the test has to close, the latest first. */
	private final Deque<AutoCloseable> resources = new ArrayDeque<>(List.of(this.servers, this.prometheus));

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.verification.actuator.alerts.OperationsFiles#alerts")
	void fires(String alert, @TempDir Path directory) throws Exception {
		switch (alert) {
			case "LockQuorumLost" -> killServers(2);
			case "LockQuorumAtRisk", "LockNodeUnusable" -> killServers(1);
			case "LockNodeRestarted", "LockNodeNotInSync" -> restartAServer();
			case "LockInstancesDisagree" -> addInstance(this.servers.nodes(), "--lock.quorum=3");
			case "LockConflict" -> addInstance(this.servers.server(0).uri(), "--lock.node-set-conflict=warn");
			case "LockLeaseLost" -> loseALockInItsFirstCall();
			case "LockRenewalMarginLow" -> slowTheStoreDown();
			case "LockHeldLong" -> keep(start().getBean(LockManager.class).acquire(LeaseRequest.of("stuck")));
			case "LockHandedOverOften" -> contendForALock();
			case "LockRoleLost" -> killServers(2, "--lock.leader.lease-time=10s", "--lock.node-timeout=1s");
			case "LockRoleWithoutLeader" -> command(start(), new LeadershipCommand.Pause(PauseReason.OPERATOR));
			case "LockListenerStopped" ->
				start().getBean(LeaderContainers.class).add(MonitoredShop.ROLE, new StoppingContainer());
			case "LockLeaderFlapping" -> stepDownAgainAndAgain();
			case "LockClockAhead" -> lockOnAServerWhoseClockIsBehind();
			case "LockAuditChainBroken" -> changeTheAuditLog(directory.resolve("audit.log"));
			case "LockJobPaused" -> start().getBean(Jobs.class).pause(MonitoredShop.JOB);
			case "LockJobOverdue" -> letTheJobHang();
			case "LockJobFailing" -> start().getBean(Work.class).setJob(() -> {
				throw new IllegalStateException("The printer has no paper");
			});
			default -> throw new AssertionError("Add a case that provokes the alert " + alert);
		}
		this.prometheus.await("ALERTS{alertname='" + alert + "', alertstate='firing'}");
	}

	@Test
	void firstStartAndRollingRestartsEndInSyncWithoutAConflict() {
		this.servers.flushAll();
		String[] times = { "--lock.lease-time=7s", "--lock.node-timeout=1s" };
		ConfigurableApplicationContext first = launch(this.port, this.servers.nodes(), times);
		launch(this.otherPort, this.servers.nodes(), times);
		awaitAgreementAndSync(2);
		for (RedisServer server : this.servers.servers()) {
			server.kill();
			this.prometheus.await("count(lock_node_in_sync == 0) >= 2 and count(lock_instances_agree == 0) == 2");
			server.restart();
			awaitAgreementAndSync(2);
		}
		first.close();
		this.prometheus.await("count(up == 1) == 1");
		launch(this.port, this.servers.nodes(), times);
		awaitAgreementAndSync(2);
		assertThat(this.prometheus.query("max_over_time(lock_conflict[1h]) > 0")).isEqualTo("[]");
	}

	private void killServers(int number, String... arguments) {
		start(arguments);
		this.servers.servers().subList(0, number).forEach(RedisServer::kill);
	}

	private void restartAServer() {
		start();
		this.servers.server(0).restart();
	}

	private void addInstance(String nodes, String argument) {
		start();
		launch(this.otherPort, nodes, argument);
	}

	private void loseALockInItsFirstCall() {
		ConfigurableApplicationContext shop = start();
		LockMonitor monitor = shop.getBean(QuorumLockManager.class).engine().monitor();
		Runnable force = () -> monitor.locks()
			.stream()
			.filter((held) -> held.lock().name().equals(MonitoredShop.LOCK))
			.forEach((held) -> monitor.forceRelease(held.lock(), held.holding().token()).toCompletableFuture().join());
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> shop.getBean(Work.class).order(force));
	}

	private void slowTheStoreDown() {
		List<FaultProxy> proxies = this.servers.servers()
			.stream()
			.map((each) -> keep(FaultProxy.start(each.port())))
			.toList();
		startOn(String.join(",", proxies.stream().map(FaultProxy::redisUri).toList()), "--lock.lease-time=12s",
				"--lock.node-timeout=1s", "--lock.store-timeout=10s");
		proxies.forEach((proxy) -> proxy.delay(Duration.ofSeconds(2)));
		keep(() -> proxies.forEach(FaultProxy::heal));
	}

	private void contendForALock() {
		for (ConfigurableApplicationContext shop : List.of(start(), launch(this.otherPort, this.servers.nodes()))) {
			Work work = shop.getBean(Work.class);
			repeat(() -> work.order(() -> {
			}));
		}
	}

	private void stepDownAgainAndAgain() {
		ConfigurableApplicationContext shop = start();
		repeat(() -> {
			Await.until("it leads", () -> role(shop).status().state().isLeading());
			command(shop, new LeadershipCommand.StepDown(null, Duration.ZERO, null));
		});
	}

	private void lockOnAServerWhoseClockIsBehind() throws Exception {
		RedisServer behind = keep(RedisServer.start(ServerClock.ahead(Duration.ofHours(-2)).redis()));
		String nodes = String.join(",", behind.uri(), this.servers.server(1).uri(), this.servers.server(2).uri());
		ConfigurableApplicationContext shop = launch(this.port, nodes, "--shop.cron=-", "--lock.leader.enabled=false");
		this.prometheus.await("lock_nodes_voting == 3");
		shop.getBean(LockManager.class).acquire(LeaseRequest.of("early")).close();
	}

	private void changeTheAuditLog(Path log) throws Exception {
		String[] audit = { "--lock.audit.type=file", "--lock.audit.file=" + log };
		start(audit).close();
		Files.writeString(log, Files.readString(log).replaceFirst("LOCK_ACQUIRED", "LOCK_RELEASED"));
		launch(this.port, this.servers.nodes(), audit);
	}

	private void letTheJobHang() {
		CompletableFuture<Boolean> end = new CompletableFuture<>();
		start().getBean(Work.class).setJob(end::join);
		keep(() -> end.complete(true));
	}

	private ConfigurableApplicationContext start(String... arguments) {
		return startOn(this.servers.nodes(), arguments);
	}

	/**
	 * Starts an instance, and waits until Prometheus sees it healthy and has no alert.
	 */
	private ConfigurableApplicationContext startOn(String nodes, String... arguments) {
		ConfigurableApplicationContext shop = launch(this.port, nodes, arguments);
		awaitAgreementAndSync(1);
		this.prometheus.await("lock_leader_status == 1");
		this.prometheus.await("lock_job_runs_seconds_count{outcome='succeeded'} > 0");
		Await.sparinglyUntil("there is no alert", () -> this.prometheus.query("ALERTS"), "[]"::equals);
		return shop;
	}

	private ConfigurableApplicationContext launch(int port, String nodes, String... arguments) {
		return keep(MonitoredShop.start(port, nodes, arguments));
	}

	private void awaitAgreementAndSync(int instances) {
		this.prometheus
			.await("sum(lock_instances_agree) == " + instances + " and sum(lock_node_in_sync) == " + 3 * instances);
	}

	/** Repeats an action on another thread until the test ends. */
	private void repeat(Runnable action) {
		AtomicBoolean running = new AtomicBoolean(true);
		CompletableFuture<Void> loop = CompletableFuture.runAsync(() -> {
			while (running.get()) {
				action.run();
			}
		}, (task) -> new Thread(task).start());
		keep(() -> {
			running.set(false);
			loop.join();
		});
	}

	private <T extends AutoCloseable> T keep(T resource) {
		this.resources.push(resource);
		return resource;
	}

	private static void command(ConfigurableApplicationContext shop, LeadershipCommand command) {
		role(shop).command(command).toCompletableFuture().join();
	}

	private static Leadership role(ConfigurableApplicationContext shop) {
		return shop.getBean(LeaderElection.class).leadership(MonitoredShop.ROLE);
	}

	/** A container that stops by itself as soon as it has started. */
	private static final class StoppingContainer implements Lifecycle {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

}
