package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.jdbc.store.PostgresDriver;

/**
 * Chooses between {@link PostgresTimeouts} and {@link ClientTimeout}, for each URL. The
 * timeouts of the server always work, but cost each transaction time, and make RDS Proxy
 * <em>pin</em> the session: the proxy no longer shares its connection to the server. The
 * client depends on a cancel request, which a pooler may lose. Thread-safe.
 */
final class FenceWaitModeSelector {

	private static final Pattern HOSTS = Pattern.compile("[^/?]*//([^/?]*)");

	/** Includes the additional endpoints of a proxy, and the regions in China. */
	private static final Pattern RDS_PROXY = Pattern.compile(
			"\\.proxy-[a-z0-9]+\\.(?:[a-z0-9-]+\\.rds|rds\\.[a-z0-9-]+)\\.amazonaws\\.com(?:\\.cn)?\\.?(?:[:,)]|$)",
			Pattern.CASE_INSENSITIVE);

	private static final int MAX_REMEMBERED = 10_000;

	private final FenceWaitMode mode;

	private final Map<String, Route> routes = new ConcurrentHashMap<>();

	FenceWaitModeSelector(FenceWaitMode mode) {
		this.mode = mode;
	}

	/** Returns whether the statements for a URL must not make RDS Proxy pin a session. */
	boolean avoidsPinning(String url) {
		return (this.mode == FenceWaitMode.AUTO) ? route(url) == Route.RDS_PROXY : this.mode == FenceWaitMode.CLIENT;
	}

	/**
	 * Returns whether the client limits a statement on PostgreSQL. Unless that avoids
	 * pinning, it does so only in a transaction that has done nothing yet. If a cancel
	 * request is lost, the abandoned session of any other would keep its rows locked.
	 */
	boolean limitsOnClient(String url, Connection connection, Fence.State state, int seconds) throws SQLException {
		// After a shorter socket timeout, nothing would end the wait on the server
		return avoidsPinning(url) || (this.mode == FenceWaitMode.AUTO && route(url) == Route.DIRECT
				&& state != Fence.State.RUNNING && ClientTimeout.canWait(connection, seconds));
	}

	/**
	 * Learns from a connection to PostgreSQL. A pooler makes up the process id that it
	 * tells the driver.
	 * @param backendPid the process id that a query has returned
	 */
	void noteBackend(String url, Connection connection, int backendPid) {
		if (this.mode != FenceWaitMode.AUTO || route(url) == Route.DOUBTFUL) {
			return;
		}
		if (isKnownToDriver(connection, backendPid)) {
			this.routes.replace(url, Route.UNKNOWN, Route.DIRECT);
		}
		else {
			doubt(url);
		}
	}

	/**
	 * Leaves the limit to the server from now on, unless that would pin sessions. A load
	 * balancer shows itself only when it loses a cancel request.
	 */
	void doubt(String url) {
		this.routes.computeIfPresent(url, (key, known) -> (known == Route.RDS_PROXY) ? known : Route.DOUBTFUL);
	}

	private Route route(String url) {
		Route known = this.routes.get(url);
		if (known != null) {
			return known;
		}
		Matcher hosts = HOSTS.matcher(url);
		Route route = (hosts.lookingAt() && RDS_PROXY.matcher(hosts.group(1)).find()) ? Route.RDS_PROXY : Route.UNKNOWN;
		if (this.routes.size() < MAX_REMEMBERED) {
			this.routes.putIfAbsent(url, route);
		}
		return route;
	}

	private static boolean isKnownToDriver(Connection connection, int backendPid) {
		try {
			return PostgresDriver.of(connection).getBackendPID() == backendPid;
		}
		catch (SQLException | RuntimeException | NoClassDefFoundError ex) {
			return false;
		}
	}

	/** What is known about the way to a database. */
	private enum Route {

		UNKNOWN, DIRECT, DOUBTFUL, RDS_PROXY

	}

}
