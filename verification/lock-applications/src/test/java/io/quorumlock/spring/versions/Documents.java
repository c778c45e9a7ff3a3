package io.quorumlock.spring.versions;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.context.ApplicationContext;

/**
 * The part of {@link CounterApplication} whose keys are arrays. The argument
 * {@value #ARGUMENT} adds it.
 */
class Documents {

	static final String ARGUMENT = "--documents";

	static final String REFUSED = "refused";

	private final ApplicationContext context;

	private final List<CompletableFuture<Void>> open = new ArrayList<>();

	private long token;

	Documents(ApplicationContext context) {
		this.context = context;
	}

	@DistributedLock(name = "documents", key = "#key", waitTime = "0s")
	public CompletableFuture<Void> tryToOpen(Object key) {
		return open(key);
	}

	@DistributedLock(name = "documents", key = "#key", waitTime = "5m")
	public CompletableFuture<Void> open(Object key) {
		this.token = Lease.current().fencingToken().value();
		CompletableFuture<Void> closed = new CompletableFuture<>();
		this.open.add(closed);
		return closed;
	}

	/** Carries out a command of a test, and returns the token or {@value #REFUSED}. */
	public String answer(List<String> words) {
		if (words.get(0).equals("close")) {
			this.open.forEach((each) -> each.complete(null));
			this.open.clear();
			return CounterApplication.DONE;
		}
		Object key = words.get(1).equals("bytes") ? HexFormat.of().parseHex(words.get(2)) : words.get(2).toCharArray();
		Documents proxy = this.context.getBean(Documents.class);
		CompletableFuture<Void> call = words.get(0).equals("try") ? proxy.tryToOpen(key) : proxy.open(key);
		return call.handle((closed, failure) -> (failure instanceof LockNotAcquiredException) ? REFUSED : "" + failure)
			.getNow(Long.toString(this.token));
	}

}
