package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.QuorumHealth;
import io.quorumlock.node.set.NodeSetAgreement;
import io.quorumlock.quorum.engine.ForcedReleaseReport;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.spring.actuate.LocksDescriptor.HoldingDescriptor;
import io.quorumlock.spring.actuate.LocksDescriptor.LockDescriptor;
import io.quorumlock.status.LockStatus;
import io.quorumlock.status.LockStatus.Holding;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.lang.Nullable;

/**
 * {@link Endpoint @Endpoint} that shows the locks of this instance, and asks the store
 * who holds a given lock. If its access is unrestricted, it can also release a lock by
 * force.
 */
@Endpoint(id = "locks", defaultAccess = Access.READ_ONLY)
@SuppressWarnings("deprecation") // Spring Boot 3.5 knows no other @Nullable
public class LocksEndpoint {

	/** How many locks are listed at most, because a longer list would be unreadable. */
	private static final int MOST = 1000;

	private static final Comparator<LockStatus> LONGEST_FIRST = Comparator
		.comparing((LockStatus lock) -> (lock.holding() != null) ? lock.holding().held() : Duration.ZERO)
		.reversed()
		.thenComparing((lock) -> lock.lock().toString());

	private final LockEngine engine;

	private final Supplier<Map<String, Map<String, Map<String, ConfiguredTime>>>> methods;

	private final BlockingTransactions transactions;

	/** Is {@code null} if the application has built its lock manager itself. */
	private final @Nullable AgreementSource agreement;

	public LocksEndpoint(LockEngine engine, Supplier<Map<String, Map<String, Map<String, ConfiguredTime>>>> methods,
			BlockingTransactions transactions, @Nullable AgreementSource agreement) {
		this.agreement = agreement;
		this.transactions = transactions;
		this.engine = engine;
		this.methods = methods;
	}

	/**
	 * Returns the locks that this instance holds or waits for, the longest held first,
	 * and the nodes of all instances.
	 */
	@ReadOperation
	public LocksDescriptor locks() {
		CompletableFuture<QuorumHealth> health = (this.agreement != null) ? probe() : new CompletableFuture<>();
		NodeSetAgreement found = (this.agreement != null)
				? this.agreement.await(health).with(this.engine.monitor().serverConflict()) : null;
		Map<String, NodeSyncDescriptor> nodes = NodeSyncDescriptor.of(health.getNow(new QuorumHealth(0, List.of())),
				this.engine.monitor().syncStatus());
		List<LockStatus> locks = this.engine.monitor().locks();
		return new LocksDescriptor(this.engine.settings().instanceId(), this.engine.settings().namespace(),
				this.engine.settings().quorum(), (int) locks.stream().filter((lock) -> lock.holding() != null).count(),
				locks.stream().mapToInt(LockStatus::waiting).sum(),
				locks.stream().sorted(LONGEST_FIRST).limit(MOST).map(this::describe).toList(), this.methods.get(),
				(found != null) ? found.agreed() : null, (found != null) ? found.disagreement() : null,
				(found != null) ? InstanceDescriptor.of(found) : null,
				(found == null || nodes.isEmpty()) ? null : nodes);
	}

	private CompletableFuture<QuorumHealth> probe() {
		CompletableFuture<QuorumHealth> health = new CompletableFuture<>();
		this.engine.monitor().probe(health::complete);
		return health;
	}

	private LockDescriptor describe(LockStatus status) {
		LockName lock = status.lock();
		Holding holding = status.holding();
		return new LockDescriptor(lock.name(), lock.keys(), lock.scope().name(),
				(holding != null) ? describe(holding) : null, status.waiting());
	}

	private HoldingDescriptor describe(Holding holding) {
		Instant now = this.engine.ticker().now().truncatedTo(ChronoUnit.MILLIS);
		return new HoldingDescriptor(holding.token().value(), holding.holder(), now.minus(holding.held()),
				holding.held(), holding.remaining(), holding.wantedElsewhere(), holding.access(), holding.holders());
	}

	/**
	 * Asks the store who holds a lock.
	 * @param key one of the lock's keys, or {@code null} if the lock has no key
	 * @param scope the scope of the lock, or {@code null} for this application
	 * @return the holder according to each node, or {@code null} if the store did not
	 * answer in time
	 */
	@ReadOperation
	public @Nullable LockOwnerDescriptor lock(@Selector String name, @Nullable String key, @Nullable LockScope scope)
			throws InterruptedException {
		LockName lock;
		try {
			lock = lockName(name, key, scope);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidEndpointRequestException(String.valueOf(ex.getMessage()), "no such lock");
		}
		return EndpointWait
			.await(this.engine.monitor().queryOwner(lock).thenApply((nodes) -> LockOwnerDescriptor.of(lock, nodes)));
	}

	/**
	 * Releases a lock by force, so that its holder loses the lease. If another instance
	 * holds the lock, this instance asks it to do so.
	 * @param key one of the lock's keys, or {@code null} if the lock has no key
	 * @param scope the scope of the lock, or {@code null} for this application
	 * @param token the holder's fencing token, so that a later holder is not affected
	 */
	@WriteOperation
	public ForcedRelease forceRelease(@Selector String name, @Nullable String key, @Nullable LockScope scope,
			@Nullable Long token) throws InterruptedException {
		if (token == null) {
			return new ForcedRelease(ForcedRelease.INVALID,
					"'token' is missing: pass the holder's token, so that a later holder keeps the lock");
		}
		LockName lock;
		FencingToken expected;
		try {
			lock = lockName(name, key, scope);
			expected = new FencingToken(token);
		}
		catch (IllegalArgumentException ex) {
			return new ForcedRelease(ForcedRelease.INVALID, String.valueOf(ex.getMessage()));
		}
		return forceRelease(lock, expected);
	}

	private ForcedRelease forceRelease(LockName lock, FencingToken token) throws InterruptedException {
		List<Long> tokens = tokensOfHolders(lock, token);
		Boolean done = EndpointWait.await(this.engine.monitor().forceRelease(lock, token));
		if (Boolean.TRUE.equals(done)) {
			return new ForcedRelease(ForcedRelease.DONE,
					"Taken away from its holder" + this.transactions.afterRelease(lock, tokens));
		}
		Optional<ForcedReleaseReport> asked = (done != null)
				? EndpointWait.await(this.engine.monitor().requestForcedRelease(lock, token)) : null;
		if (asked == null) {
			return ForcedRelease.noAnswer();
		}
		return asked.map((report) -> ForcedRelease.of(report, this.transactions.afterRequest()))
			.orElseGet(() -> new ForcedRelease(ForcedRelease.NOT_HELD,
					"According to the store, no instance holds " + lock + " under token " + token.value()
							+ ". Use the token that this endpoint reports for the lock"));
	}

	/** After a hand-off, the present caller has a higher token than the store reports. */
	private List<Long> tokensOfHolders(LockName lock, FencingToken named) {
		Stream<FencingToken> present = this.engine.monitor()
			.locks()
			.stream()
			.filter((status) -> status.lock().covers(lock))
			.flatMap((status) -> Stream.ofNullable(status.holding()))
			.map(Holding::token);
		return Stream.concat(Stream.of(named), present).map(FencingToken::value).toList();
	}

	private static LockName lockName(String name, @Nullable String key, @Nullable LockScope scope) {
		LockName lock = (key != null) ? LockName.of(name, key) : LockName.of(name);
		return lock.in((scope != null) ? scope : LockScope.APPLICATION);
	}

}
