package io.quorumlock.spring.metrics.binder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import io.quorumlock.spring.event.FileAuditEventRepository;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.audit.AuditEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AuditMetrics}, on virtual time.
 */
class AuditMetricsTests {

	private final World world = new World(1);

	private final MeterRegistry meters = new SimpleMeterRegistry();

	@TempDir
	private Path directory;

	private Path file;

	@BeforeEach
	void writeLog() {
		this.file = this.directory.resolve("locks.audit");
		FileAuditEventRepository log = new FileAuditEventRepository(this.file, 1000, Duration.ofDays(1));
		for (int i = 0; i < 5; i++) {
			log.add(new AuditEvent("shop-1", "LOCK_ACQUIRED", Map.of("lock", "orders/" + i)));
		}
	}

	@Test
	void logThatWasChangedBeforeTheStartIsNoticedAtOnce() throws IOException {
		removeALine();
		bind();
		assertThat(broken()).isEqualTo(1);
	}

	@Test
	void laterChangeIsNoticedWithinAnHour() throws IOException {
		bind();
		assertThat(broken()).isZero();
		removeALine();
		this.world.runFor(Duration.ofMinutes(59).toNanos());
		assertThat(broken()).isZero();
		this.world.runFor(Duration.ofMinutes(1).toNanos());
		broken();
		assertThat(broken()).isEqualTo(1);
	}

	@Test
	void logThatCannotBeReadLeavesTheLastResult() throws IOException {
		removeALine();
		bind();
		Files.delete(this.file);
		Files.createDirectory(this.file);
		this.world.runFor(Duration.ofHours(1).toNanos());
		broken();
		assertThat(broken()).isEqualTo(1);
	}

	@Test
	void withoutALogThereIsNoMeter() {
		new AuditMetrics(() -> null, Runnable::run, new SimulatedClock(this.world, 1, 0)).bindTo(this.meters);
		assertThat(this.meters.getMeters()).isEmpty();
	}

	private void bind() {
		FileAuditEventRepository log = new FileAuditEventRepository(this.file, 1000, Duration.ofDays(1));
		new AuditMetrics(() -> log, Runnable::run, new SimulatedClock(this.world, 1, 0)).bindTo(this.meters);
		assertThat(this.meters.getMeters()).allSatisfy(LockMetricsTests::isDocumented);
	}

	private double broken() {
		return this.meters.get("lock.audit.broken").gauge().value();
	}

	private void removeALine() throws IOException {
		List<String> lines = Files.readAllLines(this.file);
		lines.remove(2);
		Files.write(this.file, lines);
	}

}
