package io.quorumlock.etcd.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests what an instance logs while etcd restarts. */
@Installed("etcd")
class EtcdRestartTests {

	@RegisterExtension
	final Clients clients = new Clients();

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void restartLogsOneLineWhenTheConnectionGoesAndOneWhenItIsBack(boolean isOrderly) throws InterruptedException {
		EtcdServer server = this.clients.closeLater(EtcdServer.start());
		QuorumLockManager locks = this.clients.closeLater(EtcdLocks.connect(PatientSettings.of("shop", "one", 1),
				this.clients.settings(server.uri()), RecordNodeSettings.defaults()));
		Lease held = locks.acquire(LeaseRequest.of("held"));
		recordLog();
		if (isOrderly) {
			server.stop();
		}
		else {
			server.kill();
		}
		Await.until("the outage is logged", this::lines, (seen) -> !seen.isEmpty());
		assertThatExceptionOfType(QuorumUnavailableException.class)
			.isThrownBy(() -> locks.tryAcquire(LeaseRequest.of("free")));
		server.restart();
		Await.until("the return is logged", this::lines, (seen) -> seen.toString().contains("Connected"));
		locks.acquire(LeaseRequest.of("free")).close();
		assertThat(held.isHeld()).isTrue();
		assertThat(lines()).satisfiesExactly(
				(gone) -> assertThat(gone.getFormattedMessage()).contains("is unavailable", "Check that it is running"),
				(back) -> assertThat(back.getFormattedMessage()).contains("Connected"));
		assertThat(lines()).allMatch((line) -> line.getThrowableProxy() == null);
	}

	private void recordLog() {
		Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock");
		Level level = logger.getLevel();
		this.log.list = new CopyOnWriteArrayList<>();
		this.log.start();
		logger.setLevel(Level.INFO);
		logger.addAppender(this.log);
		this.clients.closeLater(() -> {
			logger.detachAppender(this.log);
			logger.setLevel(level);
		});
	}

	private List<ILoggingEvent> lines() {
		return List.copyOf(this.log.list);
	}

}
