package com.example.names;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.DnsServer;
import io.quorumlock.testkit.PrivateNetwork;
import io.quorumlock.testkit.junit.RealTime;

/** Controls a JVM that runs {@link ShopApplication}, and has its name server. */
@RealTime
final class Instance implements AutoCloseable {

	private static final Pattern VOTING_NODES = Pattern.compile("\"nodesVoting\":(\\d+)");

	private final String name;

	private final DnsServer nameServer;

	private final ChildJvm jvm;

	private volatile History history = new History();

	private boolean isRunning;

	Instance(int number, Path configuration, Path logs) {
		String address = "127.0.1." + number;
		this.name = "shop-" + number;
		this.nameServer = DnsServer.start(address);
		this.jvm = ChildJvm.of(ShopApplication.class)
			.wrappedIn(PrivateNetwork.withNameServer(address, logs.resolve(this.name)))
			.options(ChildJvm.QUICK)
			.options(ChildJvm.UNVERIFIED)
			.options("-Xmx256m")
			.properties(List.of("spring.config.location=" + configuration.toUri(), "lock.instance-id=" + this.name))
			.errorsTo(Redirect.to(logs.resolve(this.name + ".log").toFile()))
			.start(this.name, (line) -> this.history.read(this.name, line));
	}

	DnsServer nameServer() {
		return this.nameServer;
	}

	/** Begins to start the application, which reports its calls to the given history. */
	void start(List<String> nodes, History history) {
		this.history = history;
		this.isRunning = true;
		this.jvm.tell("start " + String.join(",", nodes));
	}

	void awaitStart() {
		this.jvm.expect(ShopApplication.DONE);
	}

	boolean isRunning() {
		return this.isRunning;
	}

	void holdLock() {
		run("hold");
	}

	void releaseLock() {
		run("release");
	}

	void saveCheckpoint() {
		run("save");
	}

	String health() {
		return this.jvm.ask("health");
	}

	int votingNodes() {
		Matcher voting = VOTING_NODES.matcher(health());
		return voting.find() ? Integer.parseInt(voting.group(1)) : 0;
	}

	boolean reportsAgreement() {
		return health().contains("\"instancesAgree\":true");
	}

	boolean reportsDisagreement() {
		return health().contains("\"instancesAgree\":false");
	}

	boolean reportsAgreementAndSync() {
		String health = health();
		return health.contains("\"instancesAgree\":true") && health.contains("\"inSync\":true")
				&& !health.contains("\"inSync\":false");
	}

	void stop() {
		this.isRunning = false;
		this.jvm.tell("stop");
		// If another instance failed to start, nobody has read the answer to this start
		String reply;
		do {
			reply = this.jvm.reply();
		}
		while (!reply.equals(ShopApplication.STOPPED) && !reply.equals(ChildJvm.ENDED));
	}

	private void run(String command) {
		this.jvm.tell(command);
		this.jvm.expect(ShopApplication.DONE);
	}

	@Override
	public void close() {
		this.jvm.close();
		this.nameServer.close();
	}

}
