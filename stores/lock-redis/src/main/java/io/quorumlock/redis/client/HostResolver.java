package io.quorumlock.redis.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.Timers;

/**
 * Looks a host name up with the JVM's resolver, each time that a client connects. It
 * replaces the resolvers of Lettuce, which either block the engine's thread or have a
 * cache that ignores the JVM's settings. Netty asks it after Lettuce has set up TLS, so a
 * certificate is still checked against the name.
 * <p>
 * A look-up cannot be interrupted, so each runs on a thread of its own, for which nobody
 * waits. All attempts to reach a name share its look-up, so a silent name blocks only one
 * thread. Used on the engine's thread only.
 */
final class HostResolver extends AddressResolverGroup<InetSocketAddress> {

	private static final String THREAD_NAME = "lock-lookup";

	/** The attempts that wait, for each name whose look-up is under way. */
	private final Map<String, Set<Promise<InetAddress>>> waiting = new HashMap<>();

	private final Lookup lookup;

	private final Duration timeout;

	private final Timers thread;

	/**
	 * Creates a resolver.
	 * @param timeout how long an attempt to connect waits for an address
	 */
	HostResolver(Lookup lookup, Duration timeout, Timers thread) {
		this.lookup = lookup;
		this.timeout = timeout;
		this.thread = thread;
	}

	@Override
	protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
		return new InetNameResolver(loop) {

			@Override
			protected void doResolve(String host, Promise<InetAddress> address) {
				find(host, address);
			}

			@Override
			protected void doResolveAll(String host, Promise<List<InetAddress>> addresses) {
				throw new UnsupportedOperationException("A connection needs only one address");
			}

		}.asAddressResolver();
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void find(String host, Promise<InetAddress> address) {
		InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
		if (literal != null) {
			address.trySuccess(literal);
			return;
		}
		Set<Promise<InetAddress>> attempts = this.waiting.computeIfAbsent(host, this::start);
		attempts.add(address);
		Timers.Timer timer = this.thread.schedule(this.timeout.toNanos(), () -> {
			attempts.remove(address);
			address.tryFailure(new UnfitServerException(Kind.SILENT,
					"looking up the host name took too long; check the name servers"));
		});
		address.addListener((done) -> timer.cancel());
	}

	private Set<Promise<InetAddress>> start(String host) {
		DaemonThreads.threadWithoutContext(() -> lookUp(host), THREAD_NAME).start();
		return new LinkedHashSet<>();
	}

	private void lookUp(String host) {
		try {
			InetAddress found = this.lookup.addressOf(host);
			finish(host, (attempt) -> attempt.trySuccess(found));
		}
		catch (UnknownHostException | RuntimeException | Error ex) {
			finish(host, (attempt) -> attempt.tryFailure(ex));
		}
	}

	private void finish(String host, Consumer<Promise<InetAddress>> outcome) {
		this.thread.later(() -> {
			Set<Promise<InetAddress>> attempts = this.waiting.remove(host);
			if (attempts != null) {
				attempts.forEach(outcome);
			}
		});
	}

	/** Finds the address of a host name, and may block. */
	@FunctionalInterface
	interface Lookup {

		InetAddress addressOf(String host) throws UnknownHostException;

	}

}
