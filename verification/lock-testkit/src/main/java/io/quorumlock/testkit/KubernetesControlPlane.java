package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The API server of Kubernetes on the loopback interface, with the controllers for
 * StatefulSets and disruption budgets. No pod runs, so a test sets the status of its pods
 * itself. The test carries {@code @Installed({ KubernetesControlPlane.SERVER,
 * KubernetesControlPlane.CLIENT, "etcd" })}.
 */
public final class KubernetesControlPlane {

	/** The program that runs the API server. */
	public static final String SERVER = "kube-apiserver";

	/** The name under which {@code .ci/install} installs the matching kubectl. */
	public static final String CLIENT = "kubernetes-client";

	private static final String CONFIG = """
			apiVersion: v1
			kind: Config
			current-context: test
			contexts: [{ name: test, context: { cluster: test, user: test } }]
			users: [{ name: test, user: { token: "%s" } }]
			clusters:
			- name: test
			  cluster: { server: "https://%s:%d", certificate-authority: certificates/apiserver.crt }
			""";

	private static @Nullable KubernetesControlPlane shared;

	private final ServerProcesses processes = new ServerProcesses("kubernetes");

	private final Path config;

	private KubernetesControlPlane() {
		int port = FreePorts.next();
		String token = UUID.randomUUID().toString();
		this.config = this.processes.write("config", CONFIG.formatted(token, ServerProcesses.HOST, port));
		this.processes.write("tokens", token + ",test,1,system:masters\n");
		this.processes.run(List.of(ServerProcesses.program("openssl").toString(), "genrsa", "-out", "key", "2048"));
		this.processes.serve(
				List.of(ServerProcesses.program(SERVER).toString(), "--etcd-servers=" + EtcdServer.shared().uri(),
						"--bind-address=" + ServerProcesses.HOST, "--advertise-address=" + ServerProcesses.HOST,
						"--secure-port=" + port, "--cert-dir=certificates", "--token-auth-file=tokens",
						"--service-account-key-file=key", "--service-account-signing-key-file=key",
						"--service-account-issuer=test", "--service-cluster-ip-range=10.0.0.0/24",
						"--endpoint-reconciler-type=none", "--disable-admission-plugins=ServiceAccount"),
				Map.of(), () -> ServerProcesses.listens(port) && attempt("get", "--raw=/readyz").succeeded()
						&& attempt("get", "namespace/default").succeeded());
		this.processes.serve(List.of(ServerProcesses.program("kube-controller-manager").toString(),
				"--kubeconfig=" + this.config, "--secure-port=0", "--leader-elect=false",
				"--controllers=statefulset-controller,disruption-controller"), Map.of(), () -> true);
	}

	/**
	 * Returns the control plane of this JVM. The first call starts it.
	 * @return the control plane, which is ready for requests
	 */
	public static synchronized KubernetesControlPlane shared() {
		if (shared == null) {
			shared = new KubernetesControlPlane();
		}
		return shared;
	}

	/**
	 * Runs kubectl, and fails unless it succeeds.
	 * @param arguments its arguments
	 * @return what it has printed
	 */
	public String kubectl(String... arguments) {
		Result result = attempt(arguments);
		if (!result.succeeded()) {
			throw new IllegalStateException("kubectl " + String.join(" ", arguments) + ": " + result.output());
		}
		return result.output();
	}

	/**
	 * Runs kubectl with a request that the server may refuse.
	 * @param arguments its arguments
	 * @return the result
	 */
	public Result attempt(String... arguments) {
		List<String> command = new ArrayList<>(List.of(ServerProcesses.program(CLIENT).toString(),
				"--kubeconfig=" + this.config, "--cache-dir=" + this.processes.directory().resolve("cache")));
		command.addAll(List.of(arguments));
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			return new Result(process.onExit().join().exitValue() == 0, output.strip());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * The result of kubectl.
	 *
	 * @param succeeded whether its exit code was zero
	 * @param output what it has printed, including errors and warnings
	 */
	public record Result(boolean succeeded, String output) {
	}

}
