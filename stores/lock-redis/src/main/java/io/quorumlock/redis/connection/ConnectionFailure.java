package io.quorumlock.redis.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;

import javax.net.ssl.SSLException;
import javax.security.auth.login.CredentialException;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.redis.script.ServerError;
import org.jspecify.annotations.Nullable;

/**
 * Translates the exceptions of Lettuce and Netty into short reasons for users. The
 * messages of those exceptions are never shown, because they may repeat what was sent,
 * such as a password or a session id.
 */
final class ConnectionFailure {

	private static final NodeProblem LOST = NodeProblem.unreachable("connection lost");

	/** The client has given up the connection, and names no cause. */
	private static final NodeProblem UNEXPLAINED = new NodeProblem(Kind.OTHER, LOST.reason());

	private static final NodeProblem BROKEN = NodeProblem.unreachable("connection broken");

	private static final NodeProblem REFUSED = NodeProblem
		.unreachable("connection refused; check the host and the port");

	private static final NodeProblem SILENT = NodeProblem.silent("no answer in time");

	private ConnectionFailure() {
	}

	static String reason(Throwable failure) {
		return problem(failure).reason();
	}

	/** Describes a failure to reach a server whose address has worked before. */
	static NodeProblem problemOfKnownServer(Throwable failure) {
		NodeProblem problem = problem(failure);
		return problem.equals(REFUSED) ? NodeProblem.unreachable("connection refused") : problem;
	}

	static NodeProblem problem(@Nullable Throwable failure, boolean encrypted) {
		NodeProblem problem = (failure != null) ? problem(failure) : LOST;
		if (encrypted && problem.equals(SILENT)) {
			return NodeProblem
				.silent("no answer in time to a TLS handshake: the server, the network or this machine may be "
						+ "slow; if it never answers, check that the server supports TLS on this port");
		}
		if (Set.of(LOST, UNEXPLAINED, BROKEN).contains(problem)) {
			// A proxy or a sidecar accepts a connection before it finds its server down
			return NodeProblem.unreachable("the connection ended as soon as it was made: the server may be down "
					+ "behind a proxy, or it may " + (encrypted ? "demand a client certificate that it can trust"
							: "be in protected mode, or accept only TLS on this port"));
		}
		return problem;
	}

	/**
	 * Logs a failure with its stack trace if it points to a bug. The status of the node
	 * explains all other failures.
	 */
	static void logIfUnexpected(FailureLog log, String activity, @Nullable Throwable failure) {
		if (failure != null && unexpected(failure) != null) {
			log.unexpected(activity, failure);
		}
	}

	/**
	 * Returns the root cause if neither the server nor the network explains the failure,
	 * and otherwise {@code null}.
	 */
	private static @Nullable Throwable unexpected(Throwable failure) {
		Throwable root = failure;
		int depth = 0;
		for (Throwable cause = failure; cause != null && depth < 10; cause = cause.getCause(), depth++) {
			if (find(cause) != null) {
				return null;
			}
			root = cause;
		}
		boolean isOfClient = root instanceof RedisException || root instanceof RejectedExecutionException;
		return ((root instanceof RuntimeException && !isOfClient) || root instanceof Error) ? root : null;
	}

	static NodeProblem problem(Throwable failure) {
		Throwable unexpected = unexpected(failure);
		if (unexpected != null) {
			return new NodeProblem(Kind.OTHER,
					"an unexpected " + unexpected.getClass().getSimpleName() + "; the log has its stack trace");
		}
		NodeProblem unknown = UNEXPLAINED;
		int depth = 0;
		for (Throwable cause = failure; cause != null && depth < 10; cause = cause.getCause(), depth++) {
			NodeProblem found = find(cause);
			if (found != null) {
				return found;
			}
			if (!(cause instanceof RuntimeException)) {
				unknown = new NodeProblem(Kind.OTHER, cause.getClass().getSimpleName());
			}
		}
		return unknown;
	}

	private static @Nullable NodeProblem find(Throwable cause) {
		if (cause instanceof UnfitServerException unfit) {
			return unfit.problem();
		}
		if (cause instanceof UnconfirmedException) {
			return new NodeProblem(Kind.REFUSED, String.valueOf(cause.getMessage()));
		}
		String message = String.valueOf(cause.getMessage());
		if (message.toLowerCase(Locale.ROOT).contains("epoll")
				&& (cause instanceof IllegalStateException || cause instanceof LinkageError)) {
			return new NodeProblem(Kind.REFUSED,
					"the native transport of Netty is missing: add netty-transport-native-epoll with the "
							+ "classifier of your platform, such as linux-x86_64, or connect to a host and a port");
		}
		if (cause instanceof RedisCommandExecutionException || message.startsWith("DENIED")) {
			return ServerError.read(message);
		}
		if (cause instanceof CredentialException) {
			// Credentials providers write this message for users, so it is safe to show
			return new NodeProblem(Kind.CREDENTIALS, String.valueOf(cause.getMessage()));
		}
		if (cause instanceof SslHandshakeTimeoutException) {
			return SILENT;
		}
		if (cause instanceof SSLException tls) {
			return TlsFailure.problem(tls);
		}
		if (cause instanceof ConnectTimeoutException) {
			return NodeProblem.silent("connecting took too long; check the address and the firewalls");
		}
		if (cause instanceof RedisCommandTimeoutException) {
			return SILENT;
		}
		return unreachable(cause);
	}

	private static @Nullable NodeProblem unreachable(Throwable cause) {
		if (cause instanceof ConnectException) {
			return REFUSED;
		}
		if (cause instanceof UnknownHostException) {
			return NodeProblem.unreachable("unknown host; check the host name");
		}
		if (cause instanceof ClosedChannelException || cause instanceof CancellationException) {
			return NodeProblem.unreachable("connection closed");
		}
		return (cause instanceof IOException) ? BROKEN : null;
	}

}
