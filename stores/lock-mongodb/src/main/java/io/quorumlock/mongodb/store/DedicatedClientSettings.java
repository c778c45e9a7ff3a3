package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.ServerApi;
import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ConnectionPoolSettings;

/**
 * Derives the settings of the client for locks from the settings of the application. It
 * copies only what is needed to reach the server and to log in. Anything else, such as a
 * read preference, timeouts, listeners, event loops or automatic encryption, could break
 * or delay locks.
 */
final class DedicatedClientSettings {

	/** One connection for requests, one for messages, and one in reserve. */
	private static final int CONNECTIONS = 3;

	private static final int SHORTEST_HEARTBEAT_MILLIS = 500;

	private static final int LONGEST_HEARTBEAT_MILLIS = 2000;

	private DedicatedClientSettings() {
	}

	static MongoClientSettings from(MongoClientSettings application, Duration timeout) {
		int millis = millis(timeout);
		// The driver gives up on a silent member after one heartbeat plus the connect
		// timeout. That is before a request to the member has timed out, so the next
		// request waits for the new primary instead of going to a frozen one again
		int heartbeat = Math.max(SHORTEST_HEARTBEAT_MILLIS, Math.min(LONGEST_HEARTBEAT_MILLIS, millis / 5));
		ConnectionPoolSettings pool = application.getConnectionPoolSettings();
		MongoClientSettings.Builder own = MongoClientSettings.builder()
			.applicationName(Objects.requireNonNullElse(application.getApplicationName(), "quorum-lock"))
			.compressorList(application.getCompressorList())
			.dnsClient(application.getDnsClient())
			.inetAddressResolver(application.getInetAddressResolver())
			// The node repeats requests itself, after it has found out what was written
			.retryWrites(false)
			.retryReads(false)
			.applyToSslSettings((ssl) -> ssl.applySettings(application.getSslSettings()))
			.applyToClusterSettings((cluster) -> cluster.applySettings(application.getClusterSettings())
				.clusterListenerList(List.of())
				.serverSelector(ClusterDescription::getServerDescriptions)
				.serverSelectionTimeout(millis, TimeUnit.MILLISECONDS))
			.applyToServerSettings((server) -> server.heartbeatFrequency(heartbeat, TimeUnit.MILLISECONDS)
				.serverMonitoringMode(application.getServerSettings().getServerMonitoringMode()))
			.applyToSocketSettings((socket) -> socket.applySettings(application.getSocketSettings())
				.connectTimeout(millis / 2, TimeUnit.MILLISECONDS)
				.readTimeout(millis, TimeUnit.MILLISECONDS))
			.applyToConnectionPoolSettings((connections) -> connections.maxSize(CONNECTIONS)
				.maxWaitTime(millis, TimeUnit.MILLISECONDS)
				.maxConnectionIdleTime(pool.getMaxConnectionIdleTime(TimeUnit.MILLISECONDS), TimeUnit.MILLISECONDS)
				.maxConnectionLifeTime(pool.getMaxConnectionLifeTime(TimeUnit.MILLISECONDS), TimeUnit.MILLISECONDS));
		MongoCredential credential = application.getCredential();
		if (credential != null) {
			own.credential(credential);
		}
		ServerApi api = application.getServerApi();
		if (api != null) {
			// A server may require a version. The strict mode would forbid capped
			// collections
			own.serverApi(ServerApi.builder().version(api.getVersion()).build());
		}
		return own.build();
	}

	/** Returns a timeout in the range that the driver accepts, where 0 means none. */
	static int millis(Duration timeout) {
		return (int) Math.max(10, Math.min(timeout.toMillis(), Integer.MAX_VALUE / 2));
	}

}
