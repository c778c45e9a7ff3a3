package io.quorumlock.spring.fencing;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiPredicate;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.method.call.ForwardingLease;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * A servlet filter for a service that receives requests from the holders of a lock. It
 * reads the fencing token that a {@link FencingTokenInterceptor} has added to a request,
 * so that the service can refuse a former holder. A request without the header passes
 * unchanged.
 * <p>
 * The filter offers two kinds of protection:
 * <ul>
 * <li>If you give it a place to remember tokens, it answers with status 409 once it has
 * seen a higher token for the same lock.
 * <li>It handles the request under the received token. If this application has set
 * {@code lock.fence-transactions}, the request's transactions are fenced like those of
 * the holder itself.
 * </ul>
 * <p>
 * Use the filter only for callers that you trust. A caller that sends a token that is too
 * high shuts out all real holders.
 */
public final class FencingTokenFilter extends OncePerRequestFilter {

	private static final String RECEIVED = "received";

	private final BiPredicate<String, FencingToken> highest;

	/**
	 * Creates a filter that remembers no tokens, and relies on fenced transactions to
	 * refuse a former holder.
	 */
	public FencingTokenFilter() {
		this((lock, token) -> true);
	}

	/**
	 * Creates a filter that remembers the highest token of each lock.
	 * @param highest records a token for a lock and returns {@code true}, or returns
	 * {@code false} if a higher token is recorded; for example {@code fencedRedis::raise}
	 */
	public FencingTokenFilter(BiPredicate<String, FencingToken> highest) {
		this.highest = highest;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		String value = request.getHeader(FencingTokenHeader.NAME);
		if (value == null) {
			chain.doFilter(request, response);
			return;
		}
		List<ReceivedLease> leases = new ArrayList<>();
		try {
			for (String further : StringUtils
				.commaDelimitedListToStringArray(request.getHeader(FencingTokenHeader.FURTHER))) {
				leases.add(new ReceivedLease(FencingTokenHeader.parse(further)));
			}
			leases.add(new ReceivedLease(FencingTokenHeader.parse(value)));
		}
		catch (IllegalArgumentException ex) {
			response.sendError(HttpStatus.BAD_REQUEST.value(),
					"The header " + FencingTokenHeader.NAME + " is invalid. Let FencingTokenInterceptor send it");
			return;
		}
		for (ReceivedLease lease : leases) {
			if (!lease.lock().keys().stream().allMatch((name) -> this.highest.test(name, lease.fencingToken()))) {
				response.sendError(HttpStatus.CONFLICT.value(),
						"The lock has a newer holder. Repeat the work under a fresh lock");
				return;
			}
		}
		Deque<LeaseScope> scopes = new ArrayDeque<>();
		try {
			leases.forEach((lease) -> scopes.push(LeaseScope.open(new SharedLease(this, lease))));
			chain.doFilter(request, response);
		}
		finally {
			scopes.forEach(LeaseScope::close);
		}
	}

	/**
	 * Represents the lease of the remote caller. This application cannot know whether
	 * that lease is still held.
	 */
	private static final class ReceivedLease extends ForwardingLease {

		private final LockName lock;

		private final FencingToken token;

		ReceivedLease(FencingTokenHeader header) {
			super(LeaseScope.unlocked());
			this.lock = LockName.of(RECEIVED, header.locks());
			this.token = header.token();
		}

		@Override
		public LockName lock() {
			return this.lock;
		}

		@Override
		public FencingToken fencingToken() {
			return this.token;
		}

	}

}
