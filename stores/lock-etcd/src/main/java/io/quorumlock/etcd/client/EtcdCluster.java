package io.quorumlock.etcd.client;

import java.net.InetAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.connection.AddressCacheCheck;
import io.quorumlock.node.connection.UriAuthority;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Chooses a member of the cluster, and sends requests to it.
 * <p>
 * A frozen member gives no sign, and a request that a follower has forwarded to a dead
 * leader is lost without an error. A short timeout would find both, but would also fail
 * all requests to a slow cluster. So a request that takes long makes this class probe all
 * members. It gives up early only if the {@link EtcdMemberProbes} shows that another
 * attempt would do better.
 */
final class EtcdCluster implements AutoCloseable {

	private static final Logger logger = Loggers.get(EtcdCluster.class);

	/** How long a request may take before the members are probed. */
	private static final long SUSPICION_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** How long the first choice waits for all members, to compare their clusters. */
	private static final long FIRST_CHOICE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private final Ticker ticker = Ticker.system();

	private final EtcdSettings settings;

	private final String probe;

	private final HttpTransport transport;

	private final Map<URI, EtcdMember> members = new HashMap<>();

	private final ClusterIds clusterIds = new ClusterIds();

	private volatile @Nullable EtcdMember current;

	/** The probes of the last choice, whose late answers still name their clusters. */
	private @Nullable Probes choice;

	/** The Raft term of the latest answer. */
	private volatile long term;

	EtcdCluster(EtcdSettings settings, EtcdRequests requests) {
		this.settings = settings;
		this.probe = requests.probe();
		AddressCacheCheck.checkThisJvm(
				settings.members().stream().map((uri) -> Objects.requireNonNull(UriAuthority.of(uri)).host()).toList());
		this.transport = new HttpTransport(settings, InetAddress::getByName);
		settings.members().forEach((uri) -> this.members.put(uri, new EtcdMember(uri, settings, this.transport)));
	}

	/** Chooses the member that answers first. Only one thread at a time may call it. */
	void choose() {
		if (this.choice != null) {
			this.choice.close();
		}
		Probes probes = new Probes();
		this.choice = probes;
		EtcdMember former = this.current;
		URI chosen = awaitWorkingMember(probes, (former != null) ? 0 : FIRST_CHOICE_NANOS);
		this.clusterIds.requireAgreement();
		this.current = this.members.get(chosen);
		if (former == null) {
			probes.survey.failures()
				.forEach((failure) -> logger.warn(
						"One etcd member cannot be used: {}. Locks work through the other members",
						failure.getMessage()));
		}
		else if (!former.uri().equals(chosen)) {
			logger.debug("Moved from the etcd member {} to {}", former.uri().getAuthority(), chosen.getAuthority());
		}
	}

	private URI awaitWorkingMember(Probes probes, long waitForAllNanos) {
		long start = this.ticker.nanos();
		while (true) {
			probes.sendDue();
			probes.awaitResult();
			long waited = this.ticker.nanos() - start;
			boolean isOver = probes.survey.isComplete() || waited >= this.settings.timeout().toNanos();
			Optional<URI> fastest = probes.survey.fastest();
			if (fastest.isPresent() && (isOver || waited >= waitForAllNanos)) {
				return fastest.get();
			}
			List<RecordStoreException> failures = probes.survey.failures();
			if (!failures.isEmpty() && (isOver || concernsAllMembers(failures.get(0)))) {
				throw failures.get(0);
			}
			if (isOver) {
				throw EtcdProblems.silent("etcd", this.settings.timeout());
			}
		}
	}

	private static boolean concernsAllMembers(RecordStoreException failure) {
		return failure.problem().kind() == Kind.CREDENTIALS || failure.problem().kind() == Kind.PERMISSION;
	}

	/** Returns the chosen member. */
	EtcdMember current() {
		EtcdMember member = this.current;
		if (member == null) {
			throw EtcdProblems.closed();
		}
		return member;
	}

	HttpTransport transport() {
		return this.transport;
	}

	/** Sends a request to a member, and returns the answer within the timeout. */
	EtcdResponse call(EtcdMember member, String path, String body) {
		this.clusterIds.requireAgreement();
		long start = this.ticker.nanos();
		long termBefore = this.term;
		Future<EtcdResponse> request = this.transport.start(() -> ask(member, path, body));
		try {
			EtcdResponse answer = await(request, Math.min(SUSPICION_NANOS, this.settings.timeout().toNanos()));
			return (answer != null) ? answer : awaitWhileProbing(request, member.uri(), start, termBefore);
		}
		finally {
			request.cancel(true);
		}
	}

	private EtcdResponse awaitWhileProbing(Future<EtcdResponse> request, URI member, long start, long termBefore) {
		try (Probes probes = new Probes()) {
			while (this.ticker.nanos() - start < this.settings.timeout().toNanos()) {
				probes.sendDue();
				boolean wasElection = probes.survey.showsElectionSince(termBefore);
				boolean isLeftBehind = probes.survey.isLeftBehind(member, this.ticker.nanos());
				EtcdResponse answer = await(request, STEP_NANOS);
				if (answer != null) {
					return answer;
				}
				if (wasElection || isLeftBehind) {
					throw wasElection ? EtcdProblems.newLeader() : EtcdProblems.leftBehind(member);
				}
			}
			throw EtcdProblems.silent(EtcdProblems.name(member), this.settings.timeout());
		}
	}

	private EtcdResponse ask(EtcdMember member, String path, String body) throws InterruptedException {
		EtcdResponse answer = member.call(path, body);
		this.clusterIds.record(member.uri(), answer.cluster());
		this.term = answer.term();
		return answer;
	}

	private static @Nullable EtcdResponse await(Future<EtcdResponse> request, long nanos) {
		try {
			return request.get(nanos, TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException ex) {
			return null;
		}
		catch (InterruptedException ex) {
			throw EtcdProblems.interrupted();
		}
		catch (ExecutionException ex) {
			throw asFailure(ex.getCause());
		}
	}

	static RecordStoreException asFailure(@Nullable Throwable cause) {
		if (cause instanceof RecordStoreException failure) {
			return failure;
		}
		return (cause instanceof InterruptedException) ? EtcdProblems.closed()
				: new RecordStoreException(Kind.OTHER, "a request to etcd has failed unexpectedly", cause);
	}

	@Override
	public void close() {
		this.transport.close();
	}

	/** Sends the probes of one survey. */
	private final class Probes implements AutoCloseable {

		private final EtcdMemberProbes survey = new EtcdMemberProbes(EtcdCluster.this.settings.members());

		private final Map<URI, Future<?>> sent = new HashMap<>();

		private final Semaphore results = new Semaphore(0);

		void sendDue() {
			for (URI member : this.survey.takeDue(EtcdCluster.this.ticker.nanos())) {
				this.sent.put(member, EtcdCluster.this.transport.start(() -> send(member)));
			}
		}

		private boolean send(URI uri) {
			try {
				EtcdMember member = Objects.requireNonNull(EtcdCluster.this.members.get(uri));
				EtcdResponse answer = ask(member, "kv/range", EtcdCluster.this.probe);
				this.survey.recordAnswer(uri, answer.term(), EtcdCluster.this.ticker.nanos());
				return true;
			}
			catch (InterruptedException | RuntimeException ex) {
				this.survey.recordFailure(uri, asFailure(ex), EtcdCluster.this.ticker.nanos());
				return false;
			}
			finally {
				this.results.release();
			}
		}

		/** Waits for the next result, but only until further probes may be due. */
		boolean awaitResult() {
			try {
				return this.results.tryAcquire(STEP_NANOS, TimeUnit.NANOSECONDS);
			}
			catch (InterruptedException ex) {
				throw EtcdProblems.interrupted();
			}
		}

		@Override
		public void close() {
			this.sent.values().forEach((probe) -> probe.cancel(true));
		}

	}

}
