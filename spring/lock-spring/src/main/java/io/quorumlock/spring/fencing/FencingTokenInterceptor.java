package io.quorumlock.spring.fencing;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.internal.CombinedLease;
import io.quorumlock.internal.LeaseScope;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Adds the fencing token of the {@linkplain Lease#current() current lease} to each
 * request of a {@code RestClient} or {@code RestTemplate}. The receiving service can then
 * use a {@link FencingTokenFilter} to refuse requests from former holders. The
 * interceptor adds nothing if the caller holds no lock, if the lock has more than one
 * permit, or if it is held as {@link LockAccess#SHARED SHARED}.
 * <p>
 * The token and the name of the lock are in the header {@code Fencing-Token}. If a call
 * shares keys with its caller, and the keys have different tokens, the older tokens are
 * in the header {@code Further-Fencing-Tokens}.
 */
public final class FencingTokenInterceptor implements ClientHttpRequestInterceptor {

	private final Function<LockName, List<String>> names;

	/**
	 * Creates an interceptor. This constructor is internal and may change in any version.
	 * @param names returns the names under which the store knows a lock, one for each key
	 * @hidden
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
	 * @param lease the lease; nothing is added for the placeholder of an unlocked call
	 * @throws io.quorumlock.LeaseLostException if the lease has been lost
	 */
	void addTo(HttpHeaders headers, Lease lease) {
		lease.ensureHeld();
		if (lease != LeaseScope.unlocked() && lease.permits() == 1 && lease.access() != LockAccess.SHARED) {
			List<String> values = CombinedLease.partsOf(lease)
				.stream()
				.map((part) -> new FencingTokenHeader(part.fencingToken(), this.names.apply(part.lock())).value())
				.toList();
			headers.set(FencingTokenHeader.NAME, values.get(0));
			if (values.size() > 1) {
				headers.set(FencingTokenHeader.FURTHER, String.join(",", values.subList(1, values.size())));
			}
		}
	}

}
