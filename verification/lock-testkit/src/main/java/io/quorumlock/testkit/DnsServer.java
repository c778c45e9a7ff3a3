package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * A name server for IPv4 addresses, which a test changes while it runs. It speaks DNS
 * over UDP, as RFC 1035 describes it, and never asks another server. It listens on port
 * 53, so it belongs into a {@link PrivateNetwork}.
 */
public final class DnsServer implements AutoCloseable {

	private static final int PORT = 53;

	private static final int MAX_MESSAGE_SIZE = 512;

	private static final int HEADER_SIZE = 12;

	/** The flags of an authoritative answer to a recursive query. */
	private static final int ANSWER = 0x8580;

	private static final int NO_SUCH_NAME = 3;

	/** Refers to the name in the question, which follows the header. */
	private static final short SAME_NAME = (short) (0xC000 | HEADER_SIZE);

	private static final short TYPE_A = 1;

	private static final short CLASS_INTERNET = 1;

	private final Map<String, AddressRecord> records = new ConcurrentHashMap<>();

	private final Set<String> silentNames = ConcurrentHashMap.newKeySet();

	private final DatagramSocket socket;

	private DnsServer(DatagramSocket socket) {
		this.socket = socket;
	}

	/**
	 * Starts a server that knows no name.
	 * @param address the address of the loopback interface to listen on
	 * @return the server
	 */
	public static DnsServer start(String address) {
		PrivateNetwork.requireInside();
		try {
			DnsServer server = new DnsServer(new DatagramSocket(new InetSocketAddress(address, PORT)));
			Thread thread = new Thread(server::serve, "dns-" + address);
			thread.setDaemon(true);
			thread.start();
			return server;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Answers with an address from now on, also if the name was silent.
	 * @param name the host name, in lower case
	 * @param address an IPv4 address
	 * @param ttl for how long a resolver may keep the answer
	 */
	public void point(String name, String address, Duration ttl) {
		this.records.put(name, new AddressRecord(new InetSocketAddress(address, 0), ttl));
		this.silentNames.remove(name);
	}

	/**
	 * Drops all queries for a name, so that a resolver waits for its timeout.
	 * @param name the host name, in lower case
	 */
	public void silence(String name) {
		this.silentNames.add(name);
	}

	private void serve() {
		while (!this.socket.isClosed()) {
			DatagramPacket query = new DatagramPacket(new byte[MAX_MESSAGE_SIZE], MAX_MESSAGE_SIZE);
			try {
				this.socket.receive(query);
				ByteBuffer answer = answer(ByteBuffer.wrap(query.getData(), 0, query.getLength()));
				if (answer != null) {
					this.socket.send(new DatagramPacket(answer.array(), answer.position(), query.getSocketAddress()));
				}
			}
			catch (IOException ex) {
				// The server was closed, or the resolver has left
			}
		}
	}

	private @Nullable ByteBuffer answer(ByteBuffer query) {
		String name = readName(query.position(HEADER_SIZE));
		if (this.silentNames.contains(name)) {
			return null;
		}
		boolean asksForIpv4 = query.getShort() == TYPE_A;
		int questionSize = query.position() + Short.BYTES - HEADER_SIZE;
		AddressRecord known = this.records.get(name);
		ByteBuffer answer = ByteBuffer.allocate(MAX_MESSAGE_SIZE);
		// The ID, the flags, and the numbers of questions, answers and further records
		answer.putShort(query.getShort(0)).putShort((short) ((known != null) ? ANSWER : ANSWER | NO_SUCH_NAME));
		answer.putShort((short) 1).putShort((short) ((known != null && asksForIpv4) ? 1 : 0)).putInt(0);
		answer.put(query.array(), HEADER_SIZE, questionSize);
		if (known != null && asksForIpv4) {
			byte[] address = known.address().getAddress().getAddress();
			answer.putShort(SAME_NAME).putShort(TYPE_A).putShort(CLASS_INTERNET);
			answer.putInt(Math.toIntExact(known.ttl().toSeconds())).putShort((short) address.length).put(address);
		}
		return answer;
	}

	private static String readName(ByteBuffer query) {
		StringJoiner name = new StringJoiner(".");
		for (int length = query.get(); length > 0; length = query.get()) {
			byte[] label = new byte[length];
			query.get(label);
			name.add(new String(label, StandardCharsets.US_ASCII));
		}
		return name.toString().toLowerCase(Locale.ROOT);
	}

	@Override
	public void close() {
		this.socket.close();
	}

	private record AddressRecord(InetSocketAddress address, Duration ttl) {
	}

}
