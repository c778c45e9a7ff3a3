package io.quorumlock.spring.actuate;

import io.quorumlock.LockScope;

import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.lang.Nullable;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} that also maps the outcome of a
 * forced release to an HTTP status.
 */
@EndpointWebExtension(endpoint = LocksEndpoint.class)
@SuppressWarnings("deprecation") // Spring Boot 3.5 knows no other @Nullable
public class LocksEndpointWebExtension {

	private static final int STATUS_ACCEPTED = 202;

	private static final int STATUS_CONFLICT = 409;

	private final LocksEndpoint delegate;

	public LocksEndpointWebExtension(LocksEndpoint delegate) {
		this.delegate = delegate;
	}

	/** Releases a lock by force, or asks the instance that holds it to do so. */
	@WriteOperation
	public WebEndpointResponse<ForcedRelease> forceRelease(@Selector String name, @Nullable String key,
			@Nullable LockScope scope, @Nullable Long token) throws InterruptedException {
		ForcedRelease outcome = this.delegate.forceRelease(name, key, scope, token);
		return new WebEndpointResponse<>(outcome, switch (outcome.result()) {
			case ForcedRelease.DONE -> WebEndpointResponse.STATUS_OK;
			case ForcedRelease.ASKED -> STATUS_ACCEPTED;
			case ForcedRelease.NOT_HELD, ForcedRelease.UNREACHABLE -> STATUS_CONFLICT;
			case ForcedRelease.INVALID -> WebEndpointResponse.STATUS_BAD_REQUEST;
			default -> WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
		});
	}

}
