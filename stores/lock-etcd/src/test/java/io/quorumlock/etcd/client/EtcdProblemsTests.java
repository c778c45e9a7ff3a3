package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.List;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for the answers that the tests on real servers do not provoke. */
class EtcdProblemsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			503 | {"message":"etcdserver: request timed out"}       | SILENT      | Check its disks
			503 | {"message":"etcdserver: server stopped"}          | UNREACHABLE | server stopped
			429 | {"message":"etcdserver: too many requests"}       | REFUSED     | too many requests
			400 | {"message":"etcdserver: request is too large"}    | REFUSED     | --max-request-bytes
			503 | {"message":"connection closed"}                   | UNREACHABLE | allows client authentication
			500 | {"message":"etcdserver: request cancelled"}       | UNREACHABLE | request cancelled
			408 | {"message":"context canceled"}                    | UNREACHABLE | HTTP status 408
			499 | {"message":"the client connection is closing"}    | UNREACHABLE | HTTP status 499
			404 | {"message":"etcdserver: requested lease not found"} | SILENT    | lease
			500 | {"message":"etcdserver: corrupt cluster"}         | REFUSED     | CORRUPT
			503 | {"message":"etcdserver: rpc not supported for learner"} | REFUSED | member promote
			403 | Forbidden                                         | OTHER       | lock.nodes
			400 | Cannot handle {"name":"shop","password":"p1anted"} | OTHER       | HTTP status 400
			""")
	void sortsAnErrorAndRepeatsNoForeignText(int status, String body, Kind kind, String reason) {
		NodeProblem problem = EtcdProblems.refusal(URI.create("https://one:1"), status, body, "locks/").problem();
		assertThat(problem.kind()).isEqualTo(kind);
		assertThat(problem.reason()).contains(reason).doesNotContain("p1anted");
	}

	@Test
	void serverThatCannotKeepLocksOffersOtherStores() {
		URI member = URI.create("https://one:1");
		assertThat(
				List.of(EtcdProblems.noGateway(member), EtcdProblems.peerPort(member), EtcdProblems.noMember(member)))
			.allSatisfy((failure) -> assertThat(failure.problem().remedy()).contains("another store"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "[]", "OK", "{\"header\":{\"cluster_id\":\"1\",\"revision\":\"x\"}}" })
	void answerOfAnotherServerIsNotTakenForAnEmptyStore(String body) {
		assertThatIllegalArgumentException().isThrownBy(() -> EtcdResponse.of(body, ""));
	}

}
