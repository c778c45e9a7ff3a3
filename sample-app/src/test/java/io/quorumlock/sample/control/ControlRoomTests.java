package io.quorumlock.sample.control;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.sample.launcher.LauncherProcess;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the control room, on real processes and without a browser.
 * {@code ControlRoomPageTests} shows what the pause of a holder does to the books.
 * <p>
 * The sample is started before each test method. On a busy machine, its four JVMs would
 * otherwise use up most of the time after which the method counts as hanging.
 */
@RealTime
@DisabledOnOs(OS.WINDOWS)
class ControlRoomTests {

	private static final long MONEY = 4000;

	@TempDir
	private Path directory;

	private final PageClient page = new PageClient(FreePorts.next(4));

	private LauncherProcess launcher;

	@AfterEach
	void stop() {
		if (this.launcher != null) {
			this.launcher.close();
		}
	}

	private void launch(String store) {
		this.launcher = new LauncherProcess(this.directory, store, "--sample.http-port=" + this.page.port(),
				"--lock.lease-time=3s");
		this.launcher.awaitLine((line) -> line.contains("http://localhost:" + this.page.port() + "/"));
		this.page.awaitCalm();
	}

	private void stoppedDatabaseGrantsNoLocks() {
		assertThat(this.page.press("postgresql", "wipe").statusCode()).isEqualTo(409);
		assertThat(this.page.press("postgresql", "stop").statusCode()).isEqualTo(202);
		this.page.await("the stop", (page) -> page.process("postgresql").equals("stopped"));
		this.page.await("no quorum", (page) -> page.locks().contains("no lock can be acquired"));
	}

	/** The quarantine may be over before a failover has made its next standby server. */
	private void locksAreGrantedAgainAfter(String action) {
		CompletableFuture<Integer> status = CompletableFuture
			.supplyAsync(() -> this.page.press("postgresql", action).statusCode());
		this.page.await("the quarantine", (page) -> page.locks().contains(">quarantined</span>"));
		assertThat(status.join()).isEqualTo(202);
		this.page.await("its end", (page) -> page.locks().contains("PostgreSQL is up"));
		this.page.awaitCalm();
		this.page.await("a lock", (page) -> page.locks().contains("data-lock="));
		this.page.await("an instance", (page) -> page.locks().matches("(?s).*Library version\">\\d.*"));
	}

	private void moneyIsCompleteAndNoStackTraceIsPrinted() {
		assertThat(this.page.total("guarded")).isEqualTo(MONEY);
		this.launcher.process().destroy();
		assertThat(this.launcher.allLines()).noneMatch((line) -> line.contains("\tat "));
	}

	private void foreignPagesAreRefused() throws Exception {
		assertThat(this.page
			.send(this.page.request("/processes/A/kill")
				.header("Content-Type", "text/plain")
				.POST(BodyPublishers.ofString("{}")))
			.statusCode()).isEqualTo(415);
		assertThat(statusOf("GET /state HTTP/1.1\r\nHost: evil.example\r\n\r\n")).contains(" 403 ");
		assertThat(statusOf("GET /actuator/lockconsole HTTP/1.1\r\nHost: evil.example\r\n\r\n")).contains(" 403 ");
	}

	private String statusOf(String request) throws Exception {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.page.port())) {
			socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
			return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
				.readLine();
		}
	}

	private void unknownAndImpossibleActionsAreRefused() {
		assertThat(this.page.press("redis-9", "stop").statusCode()).isEqualTo(404);
		assertThat(this.page.press("redis-1", "explode").statusCode()).isEqualTo(404);
		assertThat(this.page.press("A", "wipe").statusCode()).isEqualTo(404);
		assertThat(this.page.press("redis-1", "resume")).satisfies((response) -> {
			assertThat(response.statusCode()).isEqualTo(409);
			assertThat(response.body()).isEqualTo("{\"message\":\"redis-1 is not paused\"}");
		});
	}

	private void killedLeaderIsReplaced() {
		String leader = this.page.leader("reports");
		assertThat(this.page.press(leader, "kill").statusCode()).isEqualTo(202);
		this.page.await("another leader", (page) -> !List.of("", leader).contains(page.leader("reports")));
		this.page.awaitCalm();
		assertThat(this.page.total("unguarded")).isEqualTo(MONEY);
	}

	private void wipedNodeIsQuarantined() {
		assertThat(this.page.press("redis-1", "wipe").statusCode()).isEqualTo(202);
		this.page.await("the quarantine", (page) -> page.locks().contains(">quarantined</span>"));
		this.page.await("the vote", (page) -> page.locks().contains("3 of 3 nodes vote"));
	}

	private void nothingIsLeftIfTheLauncherIsKilledWhileAnInstanceIsPaused() throws Exception {
		this.page.press("redis-3", "pause");
		assertThat(this.page.press("C", "pause").statusCode()).isEqualTo(202);
		this.page.await("the pause", (page) -> page.process("C").equals("paused"));
		assertThat(this.page.press("C", "pause").statusCode()).isEqualTo(409);
		List<ProcessHandle> processes = this.launcher.process().descendants().toList();
		assertThat(processes).hasSizeGreaterThan(6);
		this.launcher.process().destroyForcibly();
		CompletableFuture.allOf(processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new)).get();
	}

	@Nested
	class OnRedis {

		@BeforeEach
		void start() {
			launch("--sample.redis-port=" + FreePorts.next(3));
		}

		// In one test, as the processes take longer to start than all of it to run
		@Test
		void faultsAreSurvivedAndSeen() throws Exception {
			foreignPagesAreRefused();
			unknownAndImpossibleActionsAreRefused();
			killedLeaderIsReplaced();
			wipedNodeIsQuarantined();
			nothingIsLeftIfTheLauncherIsKilledWhileAnInstanceIsPaused();
		}

	}

	@Nested
	class OnPostgres {

		@BeforeEach
		void start() {
			launch("--sample.store=postgresql");
		}

		@Test
		void databaseThatHoldsTheLocksCanBeKilledAndFailsOver() {
			stoppedDatabaseGrantsNoLocks();
			locksAreGrantedAgainAfter("start");
			// Twice, as the next standby server takes the place of the former primary
			locksAreGrantedAgainAfter("failover");
			locksAreGrantedAgainAfter("failover");
			moneyIsCompleteAndNoStackTraceIsPrinted();
		}

	}

}
