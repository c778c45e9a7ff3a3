package io.quorumlock.testkit;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An etcd cluster of three members with etcd's default timings. Each member is reached by
 * its peers through a {@link FaultProxy}.
 */
public final class EtcdMembers implements AutoCloseable {

	private static final int SIZE = 3;

	private final List<EtcdServer> members = new ArrayList<>();

	private final List<FaultProxy> peerProxies = new ArrayList<>();

	private EtcdMembers() {
	}

	/**
	 * Starts a cluster.
	 * @return the cluster, which has elected a leader
	 */
	public static EtcdMembers start() {
		EtcdMembers cluster = new EtcdMembers();
		List<Integer> ports = IntStream.range(0, SIZE).mapToObj((i) -> FreePorts.next(2)).toList();
		ports.forEach((port) -> cluster.peerProxies.add(FaultProxy.start(port + 1)));
		String all = IntStream.range(0, SIZE)
			.mapToObj((i) -> "member-" + i + "=" + cluster.peerUrl(i))
			.collect(Collectors.joining(","));
		for (int i = 0; i < SIZE; i++) {
			List<String> options = List.of("--name=member-" + i, "--initial-cluster=" + all, "--pre-vote=true",
					"--initial-advertise-peer-urls=" + cluster.peerUrl(i));
			cluster.members.add(new EtcdServer(ports.get(i), EtcdServer.newDirectory(), options, null));
		}
		cluster.members.forEach(EtcdServer::awaitReady);
		return cluster;
	}

	private String peerUrl(int index) {
		return "http://127.0.0.1:" + this.peerProxies.get(index).port();
	}

	public List<EtcdServer> members() {
		return List.copyOf(this.members);
	}

	public List<URI> uris() {
		return this.members.stream().map(EtcdServer::uri).toList();
	}

	/**
	 * Waits until all members agree on a leader. All of them must be running.
	 * @return the leader
	 */
	public EtcdServer leader() {
		List<EtcdServer> leaders = new ArrayList<>();
		Await.until("the members agree on a leader", () -> {
			leaders.clear();
			List<String> votes = new ArrayList<>();
			for (EtcdServer member : this.members) {
				String status = member.post("maintenance/status", "{}");
				votes.add(field(status, "leader"));
				if (field(status, "member_id").equals(field(status, "leader"))) {
					leaders.add(member);
				}
			}
			return leaders.size() == 1 && votes.stream().distinct().count() == 1;
		});
		return leaders.get(0);
	}

	private static String field(String json, String name) {
		Matcher matcher = Pattern.compile("\"" + name + "\":\\s*\"(\\d+)\"").matcher(json);
		return matcher.find() ? matcher.group(1) : "";
	}

	/**
	 * Keeps the peers from hearing a member, while its clients can still reach it.
	 * @param member one of the members
	 */
	public void cutOff(EtcdServer member) {
		this.peerProxies.get(this.members.indexOf(member)).stall();
	}

	/** Lets the peers hear all members again. */
	public void reconnect() {
		this.peerProxies.forEach(FaultProxy::heal);
	}

	@Override
	public void close() {
		this.members.forEach(EtcdServer::close);
		this.peerProxies.forEach(FaultProxy::close);
	}

}
