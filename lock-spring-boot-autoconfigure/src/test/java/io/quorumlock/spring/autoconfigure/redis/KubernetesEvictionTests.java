package io.quorumlock.spring.autoconfigure.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.KubernetesControlPlane;
import io.quorumlock.testkit.KubernetesControlPlane.Result;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Applies {@code src/kubernetes} to a real API server, and evicts its Redis servers. */
@Installed({ KubernetesControlPlane.SERVER, KubernetesControlPlane.CLIENT, "etcd" })
class KubernetesEvictionTests {

	private static final String BUDGET = "jsonpath={.status.currentHealthy} of {.status.expectedPods}";

	private final KubernetesControlPlane cluster = KubernetesControlPlane.shared();

	@TempDir
	Path folder;

	@Test
	void secondServerIsEvictedOnlyWhenTheFirstIsReadyAgain() throws IOException {
		this.cluster.kubectl("create", "secret", "generic", "lock-node", "--from-literal=password=p1anted");
		this.cluster.kubectl("apply", "--validate=strict", "--warnings-as-errors", "-k",
				Project.ROOT.resolve("src/kubernetes").toString());
		List.of("redis-1-0", "redis-2-0", "redis-3-0").forEach(this::makeReady);
		awaitReadyPods("3 of 3");

		// This prolongs the moment in which the first StatefulSet has no pod
		refuseNewPods();
		assertThat(evict("redis-1-0")).matches(Result::succeeded);
		awaitReadyPods("2 of 2");
		assertSecondServerStays();

		this.cluster.kubectl("delete", "quota", "none");
		awaitReadyPods("2 of 3");
		assertSecondServerStays();

		makeReady("redis-1-0");
		awaitReadyPods("3 of 3");
		assertThat(evict("redis-2-0")).matches(Result::succeeded);
	}

	private void assertSecondServerStays() throws IOException {
		assertThat(evict("redis-2-0").output()).contains("would violate the pod's disruption budget");
	}

	private void makeReady(String pod) {
		Await.sparinglyUntil(pod + " exists", () -> this.cluster.attempt("get", "pod", pod), Result::succeeded);
		setStatus("pod/" + pod, "{ phase: Running, conditions: [{ type: Ready, status: 'True' }] }");
	}

	private void refuseNewPods() {
		this.cluster.kubectl("create", "quota", "none", "--hard=pods=0");
		setStatus("quota/none", "{ hard: { pods: '0' }, used: { pods: '3' } }");
		Await.sparinglyUntil("the quota is in force",
				() -> this.cluster.attempt("run", "trial", "--image=none", "--dry-run=server").output(),
				(output) -> output.contains("exceeded quota"));
	}

	private void setStatus(String object, String status) {
		this.cluster.kubectl("patch", object, "--subresource=status", "--type=merge", "--patch=status: " + status);
	}

	private void awaitReadyPods(String expected) {
		Await.sparinglyUntil("the budget counts " + expected + " pods as ready",
				() -> this.cluster.kubectl("get", "pdb", "lock-node", "-o", BUDGET), expected::equals);
	}

	private Result evict(String pod) throws IOException {
		Path request = Files.writeString(this.folder.resolve("eviction.json"), """
				{ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": "%s" } }
				""".formatted(pod));
		return this.cluster.attempt("create", "--raw=/api/v1/namespaces/default/pods/" + pod + "/eviction", "-f",
				request.toString());
	}

}
