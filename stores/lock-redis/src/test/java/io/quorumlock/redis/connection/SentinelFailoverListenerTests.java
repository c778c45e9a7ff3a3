package io.quorumlock.redis.connection;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import io.quorumlock.redis.client.LogRecorder;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.redis.client.TestLoop;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what a real Sentinel tells the listener, and what the listener tells the user.
 */
@RealTime
class SentinelFailoverListenerTests {

	private static final String PASSWORD = "p1anted-word";

	private final RedisServer primary = RedisServer.start("--repl-diskless-sync-delay", "0");

	private final RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1",
			Integer.toString(this.primary.port()));

	private final RedisSentinel sentinel = RedisSentinel.watch("shop", this.primary);

	private final TestLoop loop = new TestLoop();

	private final RedisClient client = this.loop.client();

	private final LogRecorder log = new LogRecorder();

	private final Logger logger = (Logger) LoggerFactory.getLogger(SentinelFailoverListener.class);

	private final Node node = new Node();

	private RedisNodeSettings settings = PatientNodes.settings();

	private ProtocolVersion protocol = ProtocolVersion.RESP3;

	private @Nullable SentinelFailoverListener failoverListener;

	@BeforeEach
	void prepare() {
		this.sentinel.execute("SENTINEL SET shop down-after-milliseconds 3600000");
		this.logger.setLevel(Level.DEBUG);
	}

	@AfterEach
	void stop() {
		this.logger.setLevel(null);
		if (this.failoverListener != null) {
			onLoop(this.failoverListener::close);
		}
		this.log.close();
		this.loop.close();
		this.sentinel.close();
		this.replica.close();
		this.primary.close();
	}

	/** Without RESP3, the listener cannot ask, so it depends on the announcement. */
	@ParameterizedTest
	@EnumSource(ProtocolVersion.class)
	void promotionIsReportedBeforeTheSwitch(ProtocolVersion protocol) throws Exception {
		this.protocol = protocol;
		failoverListener(uri(this.sentinel.port()));
		awaitChannels(2);
		this.sentinel.failOver();
		assertThat(this.node.moves.take()).isEqualTo(new NamedPrimary(address(this.replica), false, true));
		Await.until("the switch is reported", () -> this.node.moves.stream().anyMatch(NamedPrimary::isSwitch));
		assertThat(warnings()).isEmpty();
	}

	@Test
	void switchAfterTheMoveCausesNoSecondMove() {
		SentinelFailoverListener failoverListener = failoverListener(uri(this.sentinel.port()));
		awaitChannels(2);
		this.node.onMove = () -> failoverListener.connectedTo(socket(this.replica));
		this.sentinel.failOver();
		awaitEvent("the Sentinel has switched", "address=" + address(this.replica));
		awaitAnswers(2);
		assertThat(this.node.moves).hasSize(1);
	}

	@Test
	void failoversOfSimilarNamesAreIgnored() {
		for (String name : List.of("shop-2", "my-shop")) {
			try (RedisServer other = RedisServer.start("--repl-diskless-sync-delay", "0");
					RedisServer next = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(other.port()))) {
				Await.until("the replica is up to date", () -> other.execute("WAIT 1 100").equals(":1"));
				if (this.failoverListener == null) {
					failoverListener(uri(this.sentinel.port()));
					awaitChannels(2);
				}
				this.sentinel.execute("SENTINEL MONITOR " + name + " 127.0.0.1 " + other.port() + " 2");
				Await.until("the Sentinel begins a failover", () -> succeeds("SENTINEL FAILOVER " + name));
				awaitEvent("the Sentinel has switched", "address=" + address(next));
			}
		}
		awaitAnswers(1);
		assertThat(this.node.moves).isEmpty();
	}

	@Test
	void abortedFailoverCausesNoMove() {
		this.replica.execute("ACL SETUSER default -slaveof -replicaof");
		this.sentinel.execute("SENTINEL SET shop failover-timeout 1000");
		failoverListener(uri(this.sentinel.port()));
		awaitChannels(2);
		this.sentinel.failOver();
		// It begins a second failover only after it has aborted the first
		this.sentinel.failOver();
		awaitAnswers(1);
		assertThat(this.node.moves).isEmpty();
	}

	@Test
	void sentinelThatLagsBehindIsFollowedOnlyAfterItHasChangedItsAnswer() throws Exception {
		this.sentinel.execute("ACL SETUSER shop on >" + PASSWORD + " resetchannels &+switch-master +@all");
		SentinelFailoverListener failoverListener = create(uriWithUser());
		onLoop(() -> {
			failoverListener.connectedTo(socket(this.replica));
			failoverListener.start();
		});
		Await.sparinglyUntil("the Sentinel was asked", this::info,
				(seen) -> seen.matches("(?s).*cmd=sentinel\\S* user=shop.*"));
		assertThat(this.node.answers).hasValue(0);
		monitor(this.replica);
		awaitAnswers(1);
		assertThat(this.node.moves).isEmpty();
		monitor(this.primary);
		assertThat(this.node.moves.take().address()).isEqualTo(address(this.primary));
	}

	@Test
	void aclWithOnlyTheSwitchCausesNoWarningAndNoReconnect() {
		this.sentinel.execute("ACL SETUSER default resetchannels &+switch-master");
		failoverListener(uri(this.sentinel.port()));
		awaitAnswers(3);
		awaitChannels(1);
		assertThat(lines()).isEmpty();
	}

	@Test
	void userWhoMayNotSubscribeIsWarnedOnceAndTheRemedyHelps() {
		this.sentinel.execute("ACL SETUSER shop on >" + PASSWORD + " resetchannels +sentinel|get-master-addr-by-name");
		failoverListener(uriWithUser());
		awaitAnswers(4);
		// A lost connection would add a line
		assertThat(lines()).singleElement().asString().startsWith("WARN").doesNotContain(PASSWORD);
		Matcher remedy = Pattern.compile("Add '(.+)' to the ACL").matcher(lines().get(0));
		assertThat(remedy.find()).isTrue();
		this.sentinel.execute("ACL SETUSER shop " + remedy.group(1));
		awaitChannels(2);
		awaitRecovery();
	}

	@Test
	void wrongPasswordIsWarnedOfOnceAndTheRemedyHelps() {
		failoverListener(uriWithUser());
		awaitFailures(3);
		assertThat(warnings()).singleElement()
			.asString()
			.contains("WRONGPASS", "spring.data.redis.sentinel", this.sentinel.address())
			.doesNotContain(PASSWORD);
		this.sentinel.execute("ACL SETUSER shop on >" + PASSWORD + " allchannels +sentinel +subscribe");
		awaitRecovery();
	}

	@Test
	void outageOfAllSentinelsIsWarnedOfOnceAndThePausesGrow() {
		failoverListener(uri(this.sentinel.port()));
		awaitAnswers(1);
		long start = System.nanoTime();
		this.sentinel.kill();
		awaitFailures(13);
		// The pauses for the primary end at 100 ms
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(3));
		assertThat(warnings()).singleElement().asString().contains("connection refused", "are running");
		this.sentinel.restart();
		awaitRecovery();
	}

	@Test
	void nodeWithoutAConnectionGetsNoSecondWarning() {
		this.node.isConnected = false;
		failoverListener(uriWithUser());
		awaitFailures(3);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void sentinelsThatAreDownOrSilentAreSkippedWithoutAWarning() {
		this.settings = this.settings.withPatience(Duration.ofSeconds(3), Duration.ofSeconds(3));
		try (FaultProxy proxy = FaultProxy.start(this.sentinel.port())) {
			failoverListener(uri(FreePorts.next(), proxy.port(), this.sentinel.port()));
			awaitAnswers(1);
			proxy.stall();
			Await.until("the third Sentinel is trusted", () -> this.node.trusted == 2);
			assertThat(warnings()).isEmpty();
		}
	}

	@Test
	void loneSentinelIsWarnedOfOnce() {
		this.protocol = ProtocolVersion.RESP2;
		this.sentinel.execute("ACL SETUSER shop on >" + PASSWORD + " allchannels +subscribe +ping "
				+ "+sentinel|get-master-addr-by-name +sentinel|master");
		failoverListener(uriWithUser());
		assertThat(awaitLoneCheck()).startsWith("WARN").contains(this.sentinel.address(), "at least three Sentinels");
		Await.sparinglyUntil("the check has closed its connection", this::info,
				(seen) -> !seen.contains("cmd=sentinel"));
	}

	/** The address may be that of a service in front of all Sentinels. */
	@Test
	@SuppressWarnings("try")
	void oneAddressOfSeveralSentinelsCausesNoWarning() {
		try (RedisSentinel other = RedisSentinel.watch("shop", this.primary)) {
			Await.until("the Sentinels know each other",
					() -> this.sentinel.execute("SENTINEL SENTINELS shop").equals("*1"));
			failoverListener(uri(this.sentinel.port()));
			assertThat(awaitLoneCheck()).startsWith("INFO");
			awaitAnswers(3);
			assertThat(this.log.lines(LoneSentinelCheck.class.getName())).hasSize(1);
		}
	}

	@Test
	void userWhoMayNotAskForOtherSentinelsIsNotWarned() {
		this.sentinel
			.execute("ACL SETUSER shop on >" + PASSWORD + " allchannels +subscribe +sentinel|get-master-addr-by-name");
		failoverListener(uriWithUser());
		assertThat(awaitLoneCheck()).startsWith("INFO").doesNotContain(PASSWORD);
	}

	private String awaitLoneCheck() {
		String name = LoneSentinelCheck.class.getName();
		Await.until("the Sentinel was asked for others", () -> !this.log.lines(name).isEmpty());
		assertThat(this.log.lines(name)).hasSize(1);
		return this.log.lines(name).get(0);
	}

	private SentinelFailoverListener failoverListener(RedisURI uri) {
		SentinelFailoverListener failoverListener = create(uri);
		onLoop(failoverListener::start);
		return failoverListener;
	}

	private SentinelFailoverListener create(RedisURI uri) {
		this.client.setOptions(ClientOptions.builder()
			.autoReconnect(false)
			.timeoutOptions(TimeoutOptions.create())
			.protocolVersion(this.protocol)
			.build());
		SentinelFailoverListener created = new SentinelFailoverListener(uri, this.client, this.settings,
				this.loop.timers(), this.node);
		this.failoverListener = created;
		onLoop(() -> created.connectedTo(socket(this.primary)));
		return created;
	}

	private void onLoop(Runnable task) {
		CompletableFuture.runAsync(task, this.loop.timers()::execute).join();
	}

	private static RedisURI uri(int... ports) {
		RedisURI.Builder builder = RedisURI.builder().withSentinelMasterId("shop");
		for (int port : ports) {
			builder.withSentinel("127.0.0.1", port);
		}
		return builder.build();
	}

	private RedisURI uriWithUser() {
		return RedisURI.builder()
			.withSentinelMasterId("shop")
			.withSentinel(RedisURI.create("redis://shop:" + PASSWORD + "@" + this.sentinel.address()))
			.build();
	}

	private static String address(RedisServer server) {
		return "127.0.0.1:" + server.port();
	}

	private static InetSocketAddress socket(RedisServer server) {
		return InetSocketAddress.createUnresolved("127.0.0.1", server.port());
	}

	/** Changes the primary without an announcement, between two questions. */
	private void monitor(RedisServer server) {
		onLoop(() -> {
			this.sentinel.execute("SENTINEL REMOVE shop");
			this.sentinel.execute("SENTINEL MONITOR shop 127.0.0.1 " + server.port() + " 2");
		});
	}

	private boolean succeeds(String command) {
		try {
			return this.sentinel.execute(command).equals("+OK");
		}
		catch (IllegalStateException ex) {
			return false;
		}
	}

	private String info() {
		try (StatefulRedisConnection<String, String> connection = this.client
			.connect(RedisURI.create("127.0.0.1", this.sentinel.port()))) {
			return connection.sync().info() + connection.sync().clientList();
		}
	}

	private void awaitEvent(String what, String text) {
		Await.sparinglyUntil(what, this::info, (seen) -> seen.contains(text));
	}

	private void awaitChannels(int count) {
		awaitEvent("the listener has subscribed", " sub=" + count + " ");
	}

	private void awaitAnswers(int more) {
		int expected = this.node.answers.get() + more;
		Await.until("the Sentinel has named the primary", this.node.answers::get, (seen) -> seen >= expected);
	}

	private void awaitFailures(int count) {
		Await.until("the listener has failed", this::lines,
				(seen) -> seen.stream().filter((line) -> line.startsWith("DEBUG")).count() >= count);
	}

	private void awaitRecovery() {
		Await.until("the listener has recovered", this::lines,
				(seen) -> seen.stream().anyMatch((line) -> line.startsWith("INFO Watching")));
		assertThat(warnings()).hasSize(1);
	}

	private List<String> lines() {
		return this.log.lines(SentinelFailoverListener.class.getName());
	}

	private List<String> warnings() {
		return lines().stream().filter((line) -> line.startsWith("WARN")).toList();
	}

	private static final class Node implements SentinelFailoverListener.Follower {

		private final BlockingQueue<NamedPrimary> moves = new LinkedBlockingQueue<>();

		private final AtomicInteger answers = new AtomicInteger();

		private volatile Runnable onMove = () -> {
		};

		private volatile boolean isConnected = true;

		private volatile int trusted = -1;

		@Override
		public boolean isConnected() {
			return this.isConnected;
		}

		@Override
		public void trust(int sentinel) {
			this.trusted = sentinel;
			this.answers.incrementAndGet();
		}

		@Override
		public void follow(NamedPrimary primary) {
			this.moves.add(primary);
			this.onMove.run();
		}

	}

}
