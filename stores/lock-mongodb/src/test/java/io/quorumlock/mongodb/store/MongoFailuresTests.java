package io.quorumlock.mongodb.store;

import java.io.EOFException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoExecutionTimeoutException;
import com.mongodb.MongoIncompatibleDriverException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ClusterType;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.bson.BsonDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the failures that {@link RefusalTests} cannot cheaply get from a server. */
class MongoFailuresTests {

	private static final String PRIVATE = "private text";

	private static final ServerAddress SERVER = new ServerAddress("db.invalid");

	private static final ClusterDescription NO_SERVERS = new ClusterDescription(ClusterConnectionMode.MULTIPLE,
			ClusterType.REPLICA_SET, List.of());

	static Stream<Arguments> failures() {
		return Stream.of(Arguments.of(answer(50, ""), Kind.SILENT, "a majority of the replica set did not confirm"),
				Arguments.of(answer(91, ""), Kind.UNREACHABLE, "is stopping"),
				Arguments.of(answer(10107, ""), Kind.UNREACHABLE, "no primary"),
				Arguments.of(answer(8000, "user is not allowed"), Kind.PERMISSION,
						"'readWrite' on the database 'shop'"),
				Arguments.of(answer(8000, "over quota"), Kind.REFUSED, "error 8000 (Name)"),
				Arguments.of(answer(8000, "you are over your space quota"), Kind.REFUSED, "choose a larger tier"),
				Arguments.of(answer(14031, ""), Kind.REFUSED, "error 14031 (Name): the disk of the server is full"),
				Arguments.of(answer(133, ""), Kind.UNREACHABLE, "cannot reach a shard"),
				Arguments.of(answer(319, ""), Kind.UNREACHABLE, "has interrupted a request with error 319"),
				Arguments.of(new MongoExecutionTimeoutException(50, PRIVATE), Kind.SILENT, "a majority"),
				Arguments.of(socket(new SocketTimeoutException(PRIVATE)), Kind.SILENT, "did not answer"),
				Arguments.of(socket(new UnknownHostException(PRIVATE)), Kind.UNREACHABLE, "host name"),
				Arguments.of(socket(new EOFException(PRIVATE)), Kind.UNREACHABLE, "'tls=true'"),
				Arguments.of(new MongoTimeoutException(PRIVATE), Kind.REFUSED, "check 'replicaSet'"),
				Arguments.of(new MongoIncompatibleDriverException(PRIVATE, NO_SERVERS), Kind.UNSUPPORTED, "4.4"),
				Arguments.of(new IllegalStateException(PRIVATE), Kind.OTHER, "IllegalStateException"));
	}

	private static MongoCommandException answer(int code, String text) {
		return new MongoCommandException(
				BsonDocument.parse("{code: %d, codeName: 'Name', errmsg: '%s %s'}".formatted(code, text, PRIVATE)),
				SERVER);
	}

	private static MongoSocketException socket(Exception cause) {
		return new MongoSocketException(PRIVATE, SERVER, cause);
	}

	@ParameterizedTest
	@MethodSource("failures")
	void failureIsExplainedWithoutItsMessage(RuntimeException failure, Kind kind, String reason) {
		MongoClientSettings settings = Stores.settings("mongodb://db.invalid");
		ForeignReplicaSets none = new ForeignReplicaSets(settings.getClusterSettings(), () -> {
		});
		NodeProblem problem = new MongoFailures(settings, "shop", none).problem(failure, NO_SERVERS);
		assertThat(problem.kind()).isEqualTo(kind);
		assertThat(problem.reason()).contains(reason).doesNotContain(PRIVATE);
		assertThat(problem.remedy())
			.isEqualTo((kind == Kind.UNSUPPORTED) ? NodeProblem.unsupported("").remedy() : null);
	}

}
