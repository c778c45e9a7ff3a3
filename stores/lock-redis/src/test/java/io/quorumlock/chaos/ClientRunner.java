package io.quorumlock.chaos;

import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;

/**
 * Runs one client at a time. The client is killed now and then, and another takes over.
 */
@RealTime
final class ClientRunner implements AutoCloseable {

	private final int index;

	private final ChaosRun run;

	private final boolean ownNetwork;

	private volatile CompletableFuture<PendingWrite> stumbling = new CompletableFuture<>();

	private @Nullable ChildJvm jvm;

	private @Nullable NetworkNamespace network;

	private int launches;

	ClientRunner(int index, ChaosRun run, boolean ownNetwork) {
		this.index = index;
		this.run = run;
		this.ownNetwork = ownNetwork;
	}

	String id() {
		return "client-" + this.index;
	}

	ChildJvm jvm() {
		return this.jvm;
	}

	@Nullable NetworkNamespace network() {
		return this.network;
	}

	void launch() {
		this.jvm = ChildJvm.of(ChaosClient.class)
			.options(ChildJvm.SMALL)
			.wrappedIn(this.ownNetwork ? NetworkNamespace.PREFIX : List.of())
			.errorsTo(Redirect.appendTo(this.run.log(id()).toFile()))
			.start(id(), this::stumbled);
		this.jvm.expect(ChaosClient.UP);
		String host = "127.0.0.1";
		if (this.ownNetwork) {
			this.network = NetworkNamespace.join(this.jvm.pid());
			host = this.network.host();
		}
		this.jvm.tell(String.join(" ", "start", id(), this.run.uris(host), host,
				Integer.toString(this.run.register().port()), Long.toString(this.run.seed() + this.launches++)));
		this.jvm.expect(ChaosClient.STARTED);
	}

	/**
	 * Lets a worker stop between the check and the write.
	 * @return what it was about to write, completed once it stands there
	 */
	CompletableFuture<PendingWrite> stumble() {
		CompletableFuture<PendingWrite> result = new CompletableFuture<>();
		this.stumbling = result;
		this.jvm.tell("stumble");
		return result;
	}

	private boolean stumbled(String line) {
		if (!line.startsWith(ChaosClient.STUMBLED)) {
			return false;
		}
		this.stumbling.complete(PendingWrite.parse(line.substring(ChaosClient.STUMBLED.length())));
		return true;
	}

	/**
	 * Ends the client in an orderly way.
	 */
	void stop() {
		this.jvm.tell("stop");
		this.jvm.expect(ChaosClient.STOPPED);
		this.jvm.close();
	}

	@Override
	public void close() {
		if (this.jvm != null) {
			this.jvm.kill();
		}
	}

}
