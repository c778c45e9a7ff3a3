package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.records.node.RecordStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one member of the cluster, and logs in whenever the member asks for
 * it. The methods block, and several threads may call them at once.
 */
final class EtcdMember {

	/**
	 * How many requests in a row must fail before the port of a member that has worked is
	 * examined. One broken connection fails several requests, and should not delay them.
	 */
	private static final int FAILURES_BEFORE_CHECK = 5;

	private final URI uri;

	private final EtcdSettings settings;

	private final HttpTransport transport;

	private final PortCheck port;

	/**
	 * The token, which is empty if etcd needs none, and {@code null} before the login.
	 * Each member lets its tokens expire by itself, so each gets a token of its own.
	 */
	private volatile @Nullable String token;

	/** How many more requests may fail before the port is examined. */
	private final AtomicInteger credit = new AtomicInteger();

	EtcdMember(URI uri, EtcdSettings settings, HttpTransport transport) {
		this.uri = uri;
		this.settings = settings;
		this.transport = transport;
		this.port = new PortCheck(uri, settings, transport);
	}

	URI uri() {
		return this.uri;
	}

	/**
	 * Sends a request and returns the answer. A request that is refused for its token has
	 * had no effect, so even a write can be sent again after a login.
	 */
	EtcdResponse call(String path, String body) throws InterruptedException {
		String known = this.token;
		HttpResponse<String> response = post(path, body, (known != null) ? known : login(), null);
		if (response.statusCode() != 200 && EtcdProblems.needsLogin(response.body())) {
			response = post(path, body, login(), null);
		}
		return answer(response);
	}

	/** Passes on the lines of a watch until the member ends it. */
	void watch(String body, Predicate<String> lines) throws InterruptedException {
		requireSuccess(post("watch", body, Objects.requireNonNullElse(this.token, ""), lines));
	}

	private String login() throws InterruptedException {
		String username = this.settings.username();
		String password = this.settings.password();
		String issued = (username != null && password != null) ? requestToken(username, password) : "";
		this.token = issued;
		return issued;
	}

	private String requestToken(String username, String password) throws InterruptedException {
		HttpResponse<String> response = post("auth/authenticate", EtcdRequests.login(username, password), "", null);
		if (response.statusCode() != 200 && response.body().contains("authentication is not enabled")) {
			return "";
		}
		String issued = answer(response).body().get("token").text();
		if (issued.isEmpty() || !issued.chars().allMatch((each) -> each > ' ' && each <= '~')) {
			throw EtcdProblems.malformed(null);
		}
		return issued;
	}

	private EtcdResponse answer(HttpResponse<String> response) throws InterruptedException {
		requireSuccess(response);
		try {
			return EtcdResponse.of(response.body(), response.headers().firstValue("Date").orElse(""));
		}
		catch (IllegalArgumentException ex) {
			throw EtcdProblems.malformed(ex);
		}
	}

	private void requireSuccess(HttpResponse<String> response) throws InterruptedException {
		if (response.statusCode() == 404 && !EtcdProblems.isErrorOfEtcd(response.body())) {
			throw this.port.explainNotFound();
		}
		if (response.statusCode() != 200) {
			throw EtcdProblems.refusal(this.uri, response.statusCode(), response.body(), this.settings.prefix());
		}
	}

	private HttpResponse<String> post(String path, String body, String authorization, @Nullable Predicate<String> lines)
			throws InterruptedException {
		HttpRequest.Builder request = HttpRequest.newBuilder()
			.header("Content-Type", "application/json")
			// etcd recognizes requests of its gateway by this header. Without it, etcd
			// takes the name in its own certificate for the user
			.header("Accept", "application/json")
			// Makes a member without a leader refuse requests and end watches
			.header("Grpc-Metadata-Hasleader", "true")
			.POST(HttpRequest.BodyPublishers.ofString(body));
		if (lines == null) {
			request.timeout(this.settings.timeout());
		}
		if (!authorization.isEmpty()) {
			request.header("Authorization", authorization);
		}
		try {
			HttpResponse<String> response = this.transport.send(URI.create(this.uri + "/v3/" + path), request, lines);
			this.credit.set(FAILURES_BEFORE_CHECK);
			return response;
		}
		catch (IOException ex) {
			// Some versions of the gateway close the connection instead of reporting that
			// the token has expired
			this.token = null;
			throw explain(ex);
		}
	}

	private RecordStoreException explain(IOException failure) throws InterruptedException {
		boolean hasWorkedLately = this.credit.getAndUpdate((left) -> Math.max(0, left - 1)) > 0;
		boolean isClear = hasWorkedLately || failure instanceof ConnectException
				|| failure instanceof HttpTimeoutException || EtcdProblems.comesFromTls(failure);
		if (isClear) {
			return EtcdProblems.noResponse(this.uri, failure, this.settings.timeout());
		}
		return this.port.explainClosed(failure);
	}

}
