package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Turns failures into reasons that say what to change. A reason quotes only etcd's own
 * fixed error texts, because another server at the address might echo the password.
 */
final class EtcdProblems {

	private static final Pattern ETCD_ERROR = Pattern.compile("etcdserver: ([a-zA-Z ,:-]{1,120})");

	private static final String TOO_LARGE = "etcd has refused a request as too large. Set its --max-request-bytes to "
			+ "at least 1572864";

	private static final String NEW_LEADER = "etcd has elected another leader. If that happens often, check the disks "
			+ "of the members and the network between them";

	private static final List<Known> KNOWN = List.of(
			new Known("authentication failed", Kind.CREDENTIALS,
					"etcd has rejected the user name or the password. Check lock.etcd.username and lock.etcd.password"),
			new Known("user name is empty", Kind.CREDENTIALS,
					"etcd requires a login. Set lock.etcd.username and lock.etcd.password"),
			new Known("CommonName of client", Kind.TLS,
					"etcd's gateway refuses a client certificate with a common name (CN) while authentication is "
							+ "enabled. Use a certificate without a common name, and set lock.etcd.username and "
							+ "lock.etcd.password"),
			new Known("database space exceeded", Kind.REFUSED,
					"etcd has used up its space quota (NOSPACE). Compact and defragment etcd, run 'etcdctl alarm "
							+ "disarm', and start etcd with --auto-compaction-retention"),
			new Known("too many operations", Kind.REFUSED,
					"etcd allows too few operations in a transaction. Set its --max-txn-ops to at least 128"),
			new Known("request is too large", Kind.REFUSED, TOO_LARGE),
			new Known("larger than max", Kind.REFUSED, TOO_LARGE),
			new Known("corrupt cluster", Kind.REFUSED,
					"etcd has found that the data of its members differ (CORRUPT). Replace the member that 'etcdctl "
							+ "alarm list' names, and run 'etcdctl alarm disarm'"),
			new Known("not supported for learner", Kind.REFUSED,
					"an etcd member is a learner, which serves no requests. Run 'etcdctl member promote', or remove "
							+ "the member from lock.nodes"),
			new Known("Host header was unrecognized", Kind.REFUSED,
					"etcd does not accept the host name in lock.nodes. Add that name to its --host-whitelist, or "
							+ "use TLS"),
			new Known("requested lease not found", Kind.SILENT,
					"a request took so long that its etcd lease had expired. Check etcd's disks, and that a majority "
							+ "of its members are running"),
			new Known("no leader", Kind.UNREACHABLE,
					"etcd has no leader. Check that a majority of its members are running and can reach each other"),
			new Known("leader changed", Kind.UNREACHABLE, NEW_LEADER),
			new Known("request timed out", Kind.SILENT,
					"etcd could not complete the request in time. Check its disks, and that a majority of its "
							+ "members are running"));

	private EtcdProblems() {
	}

	/** Returns whether etcd has refused a request because it needs a new token. */
	static boolean needsLogin(String error) {
		return error.contains("invalid auth token") || error.contains("user name is empty")
				|| error.contains("revision of auth store is old") || error.contains("revision in header is old");
	}

	static boolean isErrorOfEtcd(String body) {
		return ETCD_ERROR.matcher(body).find();
	}

	/** Returns the failure for a response whose status is not 200. */
	static RecordStoreException refusal(URI member, int status, String body, String prefix) {
		if (body.contains("etcdserver: permission denied")) {
			return failure(Kind.PERMISSION, "the etcd user may not read and write the keys with the prefix '" + prefix
					+ "'. Run 'etcdctl role grant-permission ROLE --prefix=true readwrite " + prefix + "'");
		}
		for (Known known : KNOWN) {
			if (body.contains(known.error())) {
				return failure(known.kind(), known.reason());
			}
		}
		if (body.contains("HTTP request to an HTTPS server")) {
			return otherScheme(member);
		}
		// Depending on its version, the gateway answers 408 or 499 while etcd shuts down
		boolean mayPass = status >= 500 || status == 408 || status == 499;
		Matcher error = ETCD_ERROR.matcher(body);
		if (error.find()) {
			return failure(mayPass ? Kind.UNREACHABLE : Kind.REFUSED,
					name(member) + " has refused a request: " + error.group(1) + ". Look at the log of that member");
		}
		String answered = name(member) + " has answered with the HTTP status " + status;
		if (status == 503 && isSecure(member)) {
			return failure(Kind.UNREACHABLE, answered + ". If that lasts, check that etcd's own certificate allows "
					+ "client authentication, because the gateway uses it to connect to etcd");
		}
		if (mayPass) {
			return failure(Kind.UNREACHABLE, answered + ". If that lasts, look at the log of that member");
		}
		return failure(Kind.OTHER,
				answered + ". Check that lock.nodes has the client port of etcd, and not that of a proxy");
	}

	/** Returns the failure for the line with which a member has ended a watch. */
	static RecordStoreException watchCancelled(URI member, String line, String prefix) {
		return ETCD_ERROR.matcher(line).find() ? refusal(member, 200, line, prefix) : failure(Kind.UNREACHABLE,
				name(member) + " has cancelled the watch, for example because of a shutdown or a compaction");
	}

	/** Returns the failure for a request that got no response. */
	static RecordStoreException noResponse(URI member, IOException cause, Duration timeout) {
		if (isCausedBy(cause, UnresolvedAddressException.class) || isCausedBy(cause, UnknownHostException.class)) {
			return new RecordStoreException(Kind.UNREACHABLE,
					"the host of " + name(member) + " is unknown. Check lock.nodes", cause);
		}
		if (cause instanceof HttpTimeoutException && !(cause instanceof HttpConnectTimeoutException)) {
			return silent(name(member), timeout);
		}
		if (isCausedBy(cause, CertificateException.class)) {
			return new RecordStoreException(Kind.TLS, "the certificate of " + name(member) + " is not trusted, has "
					+ "expired or is for another host. Check the truststore of lock.etcd.ssl.bundle", cause);
		}
		if (isTlsAlert(cause)) {
			return new RecordStoreException(Kind.TLS, name(member) + " has refused the TLS handshake. Check that the "
					+ "keystore of lock.etcd.ssl.bundle has a client certificate that etcd trusts", cause);
		}
		if (isCausedBy(cause, ConnectException.class) || cause instanceof HttpConnectTimeoutException) {
			return new RecordStoreException(Kind.UNREACHABLE,
					name(member) + " accepts no connection. Check lock.nodes, and that etcd is running", cause);
		}
		return new RecordStoreException(Kind.UNREACHABLE, "the connection to " + name(member) + " was closed"
				+ (isSecure(member) ? ". If that lasts, check the client certificate in lock.etcd.ssl.bundle" : ""),
				cause);
	}

	/** Returns whether a failure proves that the server speaks TLS. */
	static boolean comesFromTls(IOException failure) {
		return isCausedBy(failure, CertificateException.class) || isTlsAlert(failure);
	}

	static RecordStoreException otherScheme(URI member) {
		return failure(Kind.TLS,
				name(member) + (isSecure(member)
						? " does not use TLS. Write etcd:// instead of etcds:// in "
								+ "lock.nodes, and do not set lock.etcd.ssl.bundle"
						: " requires TLS. Write etcds:// instead of etcd:// in lock.nodes"));
	}

	static RecordStoreException noGateway(URI member) {
		return unsupported(name(member) + " does not offer the JSON gateway. Use the client port "
				+ "of etcd 3.4 or later, and start etcd with --enable-grpc-gateway=true");
	}

	static RecordStoreException peerPort(URI member) {
		return unsupported(member.getAuthority()
				+ " is etcd's port for peers. List the port for clients in lock.nodes, which is usually 2379");
	}

	static RecordStoreException noMember(URI member) {
		return unsupported(member.getAuthority() + " has no JSON gateway, and is probably etcd's gRPC "
				+ "proxy or its port for metrics. List the client ports of the members themselves in lock.nodes");
	}

	/**
	 * Returns a refusal, because an unsupported store would stop an application that has
	 * started with earlier versions.
	 */
	static RecordStoreException onlyGrpc(URI member) {
		return failure(Kind.REFUSED, name(member) + " speaks only gRPC on that port, but the library needs the JSON "
				+ "gateway. List the port of etcd's --listen-client-http-urls in lock.nodes");
	}

	static RecordStoreException unusableCertificates(RuntimeException cause) {
		return new RecordStoreException(Kind.TLS,
				"the certificates for etcd cannot be loaded. Check lock.etcd.ssl.bundle", cause);
	}

	static RecordStoreException differentClusters(URI one, URI other) {
		return failure(Kind.NODE_SET, one.getAuthority() + " and " + other.getAuthority()
				+ " belong to different etcd clusters. List only the members of one cluster in lock.nodes");
	}

	static RecordStoreException silent(String who, Duration timeout) {
		return failure(Kind.SILENT,
				who + " did not answer within " + timeout.toMillis() + " ms. Check its load and the network");
	}

	static RecordStoreException leftBehind(URI member) {
		return failure(Kind.UNREACHABLE, name(member) + " does not answer, while another member does. If that happens "
				+ "often, check the disks of the members and the network between them");
	}

	static RecordStoreException newLeader() {
		return failure(Kind.UNREACHABLE, NEW_LEADER);
	}

	static RecordStoreException malformed(@Nullable Throwable cause) {
		return new RecordStoreException(Kind.OTHER,
				"the answer does not come from etcd's JSON gateway. Check the addresses in lock.nodes", cause);
	}

	static RecordStoreException closed() {
		return failure(Kind.UNREACHABLE, "the connection to etcd is closed");
	}

	static RecordStoreException interrupted() {
		Thread.currentThread().interrupt();
		return closed();
	}

	static String name(URI member) {
		return "the etcd member " + member.getAuthority();
	}

	static boolean isSecure(URI member) {
		return "https".equals(member.getScheme());
	}

	private static boolean isTlsAlert(Throwable failure) {
		for (Throwable each = failure; each != null; each = each.getCause()) {
			if (each instanceof SSLException && String.valueOf(each.getMessage()).contains("fatal alert")) {
				return true;
			}
		}
		return false;
	}

	private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
		for (Throwable each = failure; each != null; each = each.getCause()) {
			if (type.isInstance(each)) {
				return true;
			}
		}
		return false;
	}

	private static RecordStoreException unsupported(String reason) {
		return new RecordStoreException(NodeProblem.unsupported(reason), null);
	}

	private static RecordStoreException failure(Kind kind, String reason) {
		return new RecordStoreException(kind, reason, null);
	}

	/** A part of an error text of etcd, and what the user is told about it. */
	private record Known(String error, Kind kind, String reason) {
	}

}
