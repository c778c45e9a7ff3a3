package io.quorumlock.spring.fencing;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Sends the fencing token of the {@linkplain Lease#current() current} lease with each
 * request of a {@code RestClient} or {@code RestTemplate}, so that a
 * {@link FencingTokenFilter} can refuse requests of former holders. Without a lock, or
 * with one of several permits, the request stays as it is.
 */
public final class FencingTokenInterceptor implements ClientHttpRequestInterceptor {

	private final Function<LockName, List<String>> names;

	/**
	 * An interceptor.
	 * @param names gives the names by which nodes know a lock
	 */
	public FencingTokenInterceptor(Function<LockName, List<String>> names) {
		this.names = names;
	}

	/**
	 * Sends a request with the token.
	 * @throws io.quorumlock.LeaseLostException if the lease has been lost
	 */
	@Override
	public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
			throws IOException {
		addTo(request.getHeaders(), Lease.current());
		return execution.execute(request, body);
	}

	/**
	 * Adds the token of a lease to the headers of a request.
	 * @param headers the headers
	 * @param lease the lease; nothing is added if it stands for no lock
	 * @throws io.quorumlock.LeaseLostException if the lease has been lost
	 */
	void addTo(HttpHeaders headers, Lease lease) {
		lease.ensureHeld();
		if (lease != LeaseScope.unlocked() && lease.permits() == 1) {
			headers.set(FencingTokenHeader.NAME,
					new FencingTokenHeader(lease.fencingToken(), this.names.apply(lease.lock())).value());
		}
	}

}
