package io.quorumlock.spring.versions;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;

/**
 * The part of {@link CounterApplication} that uses the read-write locks of version 0.5.
 * The argument {@value #ARGUMENT} adds it.
 */
class Archive {

	static final String ARGUMENT = "--archive";

	private final LockManager locks;

	private final List<Lease> leases = new ArrayList<>();

	Archive(LockManager locks) {
		this.locks = locks;
	}

	/**
	 * Carries out a command of a test, such as {@code take SHARED letters}, and returns
	 * the answer.
	 */
	public String answer(List<String> words) throws InterruptedException {
		switch (words.get(0)) {
			case "take" -> this.leases.add(this.locks.acquire(request(words)));
			case "try" -> {
				Lease lease = this.locks.tryAcquire(request(words)).orElse(null);
				if (lease == null) {
					return "refused";
				}
				this.leases.add(lease);
				return "granted";
			}
			case "release" -> {
				this.leases.forEach(Lease::close);
				this.leases.clear();
			}
			default -> throw new IllegalArgumentException(words.get(0));
		}
		return CounterApplication.DONE;
	}

	private static LeaseRequest request(List<String> words) {
		return LeaseRequest.of(words.get(2)).withAccess(LockAccess.valueOf(words.get(1)));
	}

}
