package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A network that fails on demand: forwards TCP connections to a server on the loopback
 * interface until it is told to do worse. Faults add up until they are healed. As in TCP,
 * bytes may come late or end with their connection, but never get lost in between: what
 * was dropped is followed by nothing, and healing resets such a connection.
 */
public final class FaultProxy implements AutoCloseable {

	private static final int BUFFER_SIZE = 64 * 1024;

	/** Wakes selectors up, which by themselves do so on whole milliseconds only. */
	private static final ScheduledThreadPoolExecutor alarms = alarms();

	private volatile InetSocketAddress server;

	private final ServerSocketChannel listener;

	private final Selector selector;

	private final Thread thread;

	private final Queue<Runnable> commands = new ConcurrentLinkedQueue<>();

	private final Set<ProxyLink> links = new LinkedHashSet<>();

	private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_SIZE);

	private final Set<Direction> dropped = EnumSet.noneOf(Direction.class);

	private long delayNanos;

	private boolean stalled;

	private boolean halfOpen;

	private boolean refusing;

	private FaultProxy(InetSocketAddress address, InetSocketAddress server) throws IOException {
		this.server = server;
		this.listener = ServerSocketChannel.open().bind(address);
		this.listener.configureBlocking(false);
		this.selector = Selector.open();
		this.listener.register(this.selector, SelectionKey.OP_ACCEPT);
		this.thread = new Thread(this::run, "fault-proxy-" + port());
		this.thread.setDaemon(true);
		this.thread.start();
	}

	private static ScheduledThreadPoolExecutor alarms() {
		ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "proxy-alarms");
			thread.setDaemon(true);
			return thread;
		});
		executor.setRemoveOnCancelPolicy(true);
		return executor;
	}

	/**
	 * Starts a proxy on the loopback interface.
	 * @param serverPort the server's port
	 * @return the proxy
	 */
	public static FaultProxy start(int serverPort) {
		return start(InetAddress.getLoopbackAddress(), serverPort);
	}

	/**
	 * Starts a proxy.
	 * @param address the address to listen on
	 * @param serverPort the server's port on the loopback interface
	 * @return the proxy
	 */
	public static FaultProxy start(InetAddress address, int serverPort) {
		return start(new InetSocketAddress(address, 0),
				new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort));
	}

	/**
	 * Starts a proxy on a certain port.
	 * @param address the address and the port to listen on
	 * @param server the address and the port of the server
	 * @return the proxy
	 */
	public static FaultProxy start(InetSocketAddress address, InetSocketAddress server) {
		try {
			return new FaultProxy(address, server);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * The port.
	 * @return the port to connect to instead of the server's
	 */
	public int port() {
		return this.listener.socket().getLocalPort();
	}

	/**
	 * Returns the address for a client of Redis.
	 * @return the URI to connect to instead of the server's
	 */
	public String redisUri() {
		return "redis://127.0.0.1:" + port();
	}

	/**
	 * Delays everything in both directions, to within about a tenth of a millisecond.
	 * @param delay the delay of each direction
	 */
	public void delay(Duration delay) {
		call(() -> this.delayNanos = delay.toNanos());
	}

	/**
	 * Loses all bytes of one direction; the other direction still works.
	 * @param direction the direction
	 */
	public void drop(Direction direction) {
		call(() -> this.dropped.add(direction));
	}

	/**
	 * Nothing arrives, in either direction, until it is healed; then all of it does.
	 */
	public void stall() {
		call(() -> this.stalled = true);
	}

	/**
	 * Forwards new connections to another server, as the address of a managed service
	 * does after a failover.
	 */
	public void redirect(int port) {
		this.server = new InetSocketAddress(this.server.getAddress(), port);
	}

	/**
	 * Resets all connections; new ones are not affected.
	 */
	public void reset() {
		call(() -> this.links.forEach(ProxyLink::reset));
	}

	/**
	 * Resets all connections, and every new one until it is healed. Clients notice this
	 * at once, without a timeout.
	 */
	public void refuse() {
		call(() -> {
			this.refusing = true;
			this.links.forEach(ProxyLink::reset);
		});
	}

	/**
	 * Still accepts connections, but loses all bytes of these and of those that are open.
	 */
	public void halfOpen() {
		call(() -> {
			this.halfOpen = true;
			this.links.forEach(ProxyLink::spoil);
		});
	}

	/**
	 * Forgets the connections that are open, as a firewall does when they are idle: all
	 * bytes are lost without an error. New connections are not affected.
	 */
	public void forget() {
		call(() -> this.links.forEach(ProxyLink::spoil));
	}

	/**
	 * Ends all faults. Connections on which something was lost are reset.
	 */
	public void heal() {
		call(() -> {
			this.delayNanos = 0;
			this.dropped.clear();
			this.stalled = false;
			this.halfOpen = false;
			this.refusing = false;
			this.links.stream().filter(ProxyLink::isSpoiled).forEach(ProxyLink::reset);
		});
	}

	/**
	 * Lets new connections work after {@link #halfOpen()}, while the earlier ones stay
	 * silent.
	 */
	public void healNewConnections() {
		call(() -> this.halfOpen = false);
	}

	/** Returns how many connections are open. */
	public int connections() {
		AtomicLong open = new AtomicLong();
		call(() -> open.set(this.links.stream().filter((link) -> !link.isClosed()).count()));
		return open.intValue();
	}

	private void call(Runnable command) {
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.commands.add(() -> {
			command.run();
			done.complete(null);
		});
		this.selector.wakeup();
		done.orTimeout(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS).join();
	}

	private void run() {
		try {
			while (true) {
				select();
				for (Runnable command = this.commands.poll(); command != null; command = this.commands.poll()) {
					command.run();
				}
				this.links.forEach((link) -> link.flush(System.nanoTime(), this.stalled));
				this.links.removeIf(ProxyLink::isClosed);
			}
		}
		catch (ClosedSelectorException ex) {
			// Told to end
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		finally {
			this.links.forEach(ProxyLink::reset);
		}
	}

	private void select() throws IOException {
		long now = System.nanoTime();
		long wait = this.links.stream()
			.mapToLong((link) -> link.waitNanos(now, this.stalled))
			.min()
			.orElse(Long.MAX_VALUE);
		if (wait == Long.MAX_VALUE) {
			this.selector.select(this::ready);
			return;
		}
		Future<?> alarm = alarms.schedule(this.selector::wakeup, wait, TimeUnit.NANOSECONDS);
		this.selector.select(this::ready);
		alarm.cancel(false);
	}

	private void ready(SelectionKey key) {
		if (!key.isValid()) {
			return;
		}
		if (key.isAcceptable()) {
			accept();
		}
		else if (key.isReadable()) {
			((ProxyStream) key.attachment()).read(this.buffer, this.dropped, System.nanoTime() + this.delayNanos);
		}
	}

	private void accept() {
		try {
			SocketChannel client = this.listener.accept();
			if (client != null && this.refusing) {
				ProxyLink.reset(client);
			}
			else if (client != null) {
				this.links.add(ProxyLink.open(this.selector, client, this.server, this.halfOpen));
			}
		}
		catch (IOException ex) {
			// The client was faster to leave, or the server is down and it was told so
		}
	}

	/**
	 * Resets all connections and ends the proxy's thread.
	 */
	@Override
	public void close() {
		if (!this.thread.isAlive()) {
			return;
		}
		reset();
		try {
			this.listener.close();
			this.selector.close();
			this.thread.join(TestTimeouts.MILLIS);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Finds proxies that were not closed.
	 * @return the names of their threads
	 */
	public static List<String> threads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.map(Thread::getName)
			.filter((name) -> name.startsWith("fault-proxy-"))
			.toList();
	}

	/**
	 * Which way bytes go.
	 */
	public enum Direction {

		/** Requests. */
		TO_SERVER,

		/** Replies. */
		TO_CLIENT

	}

}
