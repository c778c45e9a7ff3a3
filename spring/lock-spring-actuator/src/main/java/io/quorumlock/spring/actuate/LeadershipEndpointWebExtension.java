package io.quorumlock.spring.actuate;

import java.time.Duration;

import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.lang.Nullable;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} that also maps the outcome of a
 * command to an HTTP status.
 */
@EndpointWebExtension(endpoint = LeadershipEndpoint.class)
@SuppressWarnings("deprecation") // Spring Boot 3.5 knows no other @Nullable
public class LeadershipEndpointWebExtension {

	private final LeadershipEndpoint delegate;

	public LeadershipEndpointWebExtension(LeadershipEndpoint delegate) {
		this.delegate = delegate;
	}

	@WriteOperation
	public WebEndpointResponse<CommandOutcome> command(@Selector String role, @Nullable String action,
			@Nullable String to, @Nullable Long expectedTerm, @Nullable Duration cooldown,
			@Nullable Duration drainTimeout) {
		CommandOutcome outcome = this.delegate.command(role, action, to, expectedTerm, cooldown, drainTimeout);
		return new WebEndpointResponse<>(outcome, outcome.status());
	}

}
