package io.quorumlock.spring.fencing;

import java.io.IOException;
import java.util.function.BiPredicate;

import io.quorumlock.FencingToken;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.SharedLease;
import io.quorumlock.spring.method.call.ForwardingLease;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses a request with status 409 if one of a later holder of the same lock has been
 * here. Requests without the header of a {@link FencingTokenInterceptor} pass. Use it
 * only for callers that you trust: a token that is too high shuts all others out.
 * <p>
 * The request is handled under the token, so its transactions are fenced like those of
 * the holder itself, if this application has set {@code lock.fence-transactions}.
 */
public final class FencingTokenFilter extends OncePerRequestFilter {

	private static final String RECEIVED = "received";

	private final BiPredicate<String, FencingToken> highest;

	/**
	 * A filter that leaves it to the transactions of the application to refuse a token.
	 */
	public FencingTokenFilter() {
		this((lock, token) -> true);
	}

	/**
	 * A filter that remembers the highest token of each lock.
	 * @param highest stores a token unless there is a higher one, in which case it
	 * returns {@code false}; for example {@code fencedRedis::raise}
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
		FencingTokenHeader header;
		LockName lock;
		try {
			header = FencingTokenHeader.parse(value);
			lock = LockName.of(RECEIVED, header.locks());
		}
		catch (IllegalArgumentException ex) {
			response.sendError(HttpStatus.BAD_REQUEST.value(), "The header " + FencingTokenHeader.NAME + " is invalid");
			return;
		}
		for (String each : header.locks()) {
			if (!this.highest.test(each, header.token())) {
				response.sendError(HttpStatus.CONFLICT.value(), "The lock has a newer holder");
				return;
			}
		}
		LeaseScope scope = LeaseScope.open(new SharedLease(this, new ReceivedLease(lock, header.token())));
		try (scope) {
			chain.doFilter(request, response);
		}
	}

	/**
	 * The lease of the caller. Whether it is still held is not known here.
	 */
	private static final class ReceivedLease extends ForwardingLease {

		private final LockName lock;

		private final FencingToken token;

		ReceivedLease(LockName lock, FencingToken token) {
			super(LeaseScope.unlocked());
			this.lock = lock;
			this.token = token;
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
