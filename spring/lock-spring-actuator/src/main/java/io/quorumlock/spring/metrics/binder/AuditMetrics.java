package io.quorumlock.spring.metrics.binder;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.metrics.LockMeters;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.TracingSuppression;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.boot.actuate.audit.AuditEventRepository;

/**
 * A gauge for the number of places where the audit log has been tampered with. The log is
 * checked at startup, and then at most once an hour, when the gauge is read.
 */
public final class AuditMetrics implements MeterBinder {

	private static final Logger logger = Loggers.get(AuditMetrics.class);

	private static final String BROKEN = "AUDIT_CHAIN_BROKEN";

	private static final long PERIOD_NANOS = TimeUnit.HOURS.toNanos(1);

	private final Supplier<@Nullable AuditEventRepository> repository;

	private final Executor reader;

	private final Ticker ticker;

	private long readAt;

	private volatile double broken = Double.NaN;

	public AuditMetrics(Supplier<@Nullable AuditEventRepository> repository, Executor reader, Ticker ticker) {
		this.repository = repository;
		this.reader = reader;
		this.ticker = ticker;
		this.readAt = ticker.nanos() - PERIOD_NANOS;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		AuditEventRepository log = this.repository.get();
		if (log != null) {
			Gauge.builder(LockMeters.AUDIT_BROKEN.getName(), () -> broken(log)).register(registry);
			broken(log);
		}
	}

	private synchronized double broken(AuditEventRepository log) {
		long now = this.ticker.nanos();
		if (now - this.readAt >= PERIOD_NANOS) {
			this.readAt = now;
			this.reader.execute(TracingSuppression.task(() -> read(log)));
		}
		return this.broken;
	}

	private void read(AuditEventRepository log) {
		try {
			this.broken = log.find(null, null, BROKEN).size();
		}
		catch (RuntimeException ex) {
			logger.warn("Cannot read the audit log to check it for changes. The next check is in an hour. Check the "
					+ "audit repository, whose disk may be full or whose Redis may be down", ex);
		}
	}

}
