package io.quorumlock.mongodb.store;

import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

import javax.net.ssl.SSLHandshakeException;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoConfigurationException;
import com.mongodb.MongoConnectionPoolClearedException;
import com.mongodb.MongoExecutionTimeoutException;
import com.mongodb.MongoIncompatibleDriverException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoServerException;
import com.mongodb.MongoServerUnavailableException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoSocketOpenException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.bulk.WriteConcernError;
import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ServerDescription;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStoreException;
import org.bson.BsonDocument;

/**
 * Explains why MongoDB cannot be used. It never shows a message of the driver or the
 * server, which may contain a user name, a URI or a stored text.
 */
final class MongoFailures {

	static final NodeProblem TOO_OLD = NodeProblem
		.unsupported("this version of MongoDB is too old for locks or for the driver; locks need MongoDB 4.4 or later");

	static final NodeProblem LOAD_BALANCED = NodeProblem
		.unsupported("MongoDB is behind a load balancer ('loadBalanced=true'), where locks have not been tested; "
				+ "list the routers themselves in a URI in lock.nodes");

	static final NodeProblem SECONDARY = new NodeProblem(Kind.REPLICA,
			"the MongoDB server is not the primary; name all members of the replica set in the URI, "
					+ "with 'replicaSet' and without 'directConnection'");

	static final NodeProblem CLOSED = NodeProblem.unreachable("the connection to MongoDB is closed");

	static final NodeProblem LOST = NodeProblem.unreachable("the connection to MongoDB was lost");

	private static final NodeProblem SILENT = NodeProblem
		.silent("MongoDB did not answer in time; check its load and the network");

	private static final NodeProblem OTHER_REPLICA_SET = new NodeProblem(Kind.REFUSED,
			"no MongoDB server in the URI belongs to the expected replica set; check 'replicaSet' and the hosts");

	private static final int UNAUTHORIZED = 13;

	/** The code of all errors of the free and shared clusters of Atlas. */
	private static final int ATLAS_ERROR = 8000;

	private final MongoClientSettings settings;

	private final String database;

	private final ForeignReplicaSets otherSets;

	MongoFailures(MongoClientSettings settings, String database, ForeignReplicaSets otherSets) {
		this.otherSets = otherSets;
		this.settings = settings;
		this.database = database;
	}

	static RecordStoreException exception(NodeProblem problem) {
		return new RecordStoreException(problem, null);
	}

	/**
	 * Describes a server that answers as a router, but leaves out a field. The kind
	 * {@code UNSUPPORTED} would stop an application that starts with version 0.5.
	 */
	static NodeProblem imitatedRouter(String field) {
		return new NodeProblem(Kind.REFUSED,
				"the server presents itself as a MongoDB router (mongos), but its answer to 'hello' lacks '" + field
						+ "', which locks need to tell the time. It probably only imitates MongoDB, as Azure Cosmos "
						+ "DB does; set lock.nodes to MongoDB itself or to another store");
	}

	static NodeProblem unfitCollection(String name, String fault) {
		return new NodeProblem(Kind.REFUSED,
				"the collection '" + name + "' " + fault + "; set lock.mongodb.collection to another name");
	}

	/**
	 * Throws the error that the answer to a write command reports, if there is one. An
	 * unconfirmed write comes first, because its outcome is unknown.
	 */
	static void requireWritten(BsonDocument answer) {
		if (answer.isDocument("writeConcernError")) {
			throw new MongoCommandException(answer.getDocument("writeConcernError"), new ServerAddress());
		}
		if (answer.isArray("writeErrors")) {
			throw new MongoCommandException(answer.getArray("writeErrors").get(0).asDocument(), new ServerAddress());
		}
	}

	/**
	 * Explains a failed request.
	 * @param cluster what the driver knows about the servers
	 */
	NodeProblem problem(RuntimeException failure, ClusterDescription cluster) {
		if (failure instanceof MongoSecurityException) {
			return new NodeProblem(Kind.CREDENTIALS, "MongoDB refused the login; check the user name, the password "
					+ "and the database in which the user is defined ('authSource')");
		}
		if (failure instanceof MongoIncompatibleDriverException) {
			return TOO_OLD;
		}
		if (failure instanceof MongoTimeoutException) {
			return withoutPrimary(cluster);
		}
		if (failure instanceof MongoSocketException) {
			return ofConnection(failure);
		}
		if (failure instanceof MongoConnectionPoolClearedException
				|| failure instanceof MongoServerUnavailableException) {
			return LOST;
		}
		if (failure instanceof MongoServerException answer) {
			return ofAnswer(answer);
		}
		if (failure instanceof MongoExecutionTimeoutException timeout) {
			return MongoErrorCodes.problem(timeout.getCode(), null);
		}
		return new NodeProblem(Kind.OTHER,
				"an unexpected " + failure.getClass().getSimpleName() + " in the lock library or the MongoDB driver. "
						+ "Please report this as a bug, with the stack trace from the log");
	}

	/** Explains why the driver has found no server to which it could send a request. */
	NodeProblem withoutPrimary(ClusterDescription cluster) {
		List<ServerDescription> servers = cluster.getServerDescriptions();
		if (cluster.getSrvResolutionException() != null) {
			return NodeProblem.unreachable("the SRV record of the host in the 'mongodb+srv' URI cannot be resolved; "
					+ "correct the URI or the name resolution");
		}
		if (servers.stream().anyMatch(ServerDescription::isOk)) {
			return MongoErrorCodes.NO_PRIMARY;
		}
		Optional<NodeProblem> otherSet = this.otherSets.problem();
		if (otherSet.isPresent() || servers.isEmpty()) {
			return otherSet.orElse(OTHER_REPLICA_SET);
		}
		return servers.stream()
			.map(ServerDescription::getException)
			.filter(Objects::nonNull)
			.map(this::ofConnection)
			.findFirst()
			.orElse(SILENT);
	}

	private NodeProblem ofConnection(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof CertificateException) {
				return new NodeProblem(Kind.TLS,
						"the certificate of MongoDB is not trusted or does not name its host; " + whatMustTrust());
			}
		}
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SSLHandshakeException) {
				return new NodeProblem(Kind.TLS, "the TLS handshake with MongoDB failed; check that the server "
						+ "uses TLS, and whether it requires a client certificate");
			}
			if (cause instanceof SocketTimeoutException) {
				return SILENT;
			}
			if (cause instanceof UnknownHostException) {
				return NodeProblem.unreachable("the host name of a MongoDB server is unknown; the names in the URI "
						+ "and in the configuration of the replica set must be known on this machine. For a replica "
						+ "set with one member in a container, add 'directConnection=true' to the URI");
			}
			if (cause instanceof MongoConfigurationException) {
				return OTHER_REPLICA_SET;
			}
		}
		if (failure instanceof MongoSocketOpenException) {
			return NodeProblem.unreachable("no connection to MongoDB; check its address and the firewalls");
		}
		// A server that disagrees about TLS closes the connection without a word
		return NodeProblem.unreachable(
				"MongoDB closed the connection; if that persists, " + (this.settings.getSslSettings().isEnabled()
						? "check that the server uses TLS, and whether it requires a client certificate"
						: "check whether the server requires TLS ('tls=true')"));
	}

	/** An SSL bundle arrives as an {@code SSLContext}, which no URI can name. */
	private String whatMustTrust() {
		return (this.settings.getSslSettings().getContext() != null) ? "check the SSL bundle or the SSLContext"
				: "this connection has no SSL bundle, so the JVM's trust store must contain its issuer";
	}

	private NodeProblem ofAnswer(MongoServerException answer) {
		int code = code(answer);
		if (code == UNAUTHORIZED && this.settings.getCredential() == null) {
			return new NodeProblem(Kind.CREDENTIALS, "MongoDB requires a login; set a user name and a password");
		}
		if (isForbidden(answer)) {
			return new NodeProblem(Kind.PERMISSION, "the MongoDB user may not use the collections for locks; "
					+ "grant it the role 'readWrite' on the database '" + this.database + "'");
		}
		if (code == ATLAS_ERROR && String.valueOf(answer.getMessage()).contains("space quota")) {
			return new NodeProblem(Kind.REFUSED,
					"the cluster has used up its space quota in Atlas; delete data, or choose a larger tier");
		}
		return MongoErrorCodes.problem(code, answer.getErrorCodeName());
	}

	/** Sends a request, or falls back if the user lacks the right to it. */
	static <T> T unlessForbidden(Supplier<T> request, Supplier<T> otherwise) {
		try {
			return request.get();
		}
		catch (MongoServerException ex) {
			if (!isForbidden(ex)) {
				throw ex;
			}
			return otherwise.get();
		}
	}

	static boolean isForbidden(MongoServerException answer) {
		int code = code(answer);
		return code == UNAUTHORIZED
				|| (code == ATLAS_ERROR && String.valueOf(answer.getMessage()).contains("is not allowed"));
	}

	private static int code(MongoServerException answer) {
		if (answer instanceof MongoBulkWriteException bulk) {
			WriteConcernError unconfirmed = bulk.getWriteConcernError();
			return bulk.getWriteErrors()
				.stream()
				.map((error) -> error.getCode())
				.filter((code) -> code != MongoErrorCodes.DUPLICATE_KEY)
				.findFirst()
				.orElse((unconfirmed != null) ? unconfirmed.getCode() : MongoErrorCodes.DUPLICATE_KEY);
		}
		return answer.getCode();
	}

}
