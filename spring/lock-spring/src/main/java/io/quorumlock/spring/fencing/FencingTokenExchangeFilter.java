package io.quorumlock.spring.fencing;

import io.quorumlock.Lease;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.internal.LeaseScope;
import reactor.core.publisher.Mono;

import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;

/**
 * Adds the fencing token to each request of a {@code WebClient}, as
 * {@link FencingTokenInterceptor} does for blocking clients. The token comes from the
 * {@linkplain ReactiveLease#current() lease in the Reactor context}. If the context has
 * no lease, it comes from the lease of the subscribing thread.
 */
public final class FencingTokenExchangeFilter implements ExchangeFilterFunction {

	private final FencingTokenInterceptor tokens;

	/**
	 * Creates a filter. This constructor is internal and may change in any version.
	 * @param tokens the interceptor that writes the header
	 * @hidden
	 */
	public FencingTokenExchangeFilter(FencingTokenInterceptor tokens) {
		this.tokens = tokens;
	}

	@Override
	public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
		Lease ofThread = Lease.current();
		return ReactiveLease.current().flatMap((lease) -> {
			Lease present = (lease != LeaseScope.unlocked()) ? lease : ofThread;
			return next.exchange(
					ClientRequest.from(request).headers((headers) -> this.tokens.addTo(headers, present)).build());
		});
	}

}
