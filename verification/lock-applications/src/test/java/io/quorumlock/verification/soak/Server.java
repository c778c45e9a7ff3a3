package io.quorumlock.verification.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.RedisServer;

/** One Redis server of the quorum, with the links of the instances to it. */
final class Server implements AutoCloseable {

	private static final List<Consumer<FaultProxy>> CUTS = List.of(FaultProxy::stall, FaultProxy::refuse,
			FaultProxy::halfOpen);

	// Only the process fails, so the file needs no fsync, which a busy disk would delay
	private final RedisServer redis = RedisServer.start("--appendonly", "yes", "--appendfsync", "no",
			"--auto-aof-rewrite-percentage", "0");

	private final List<Link> links = new ArrayList<>();

	private byte[] dump = {};

	Server() {
		// The test kit prepares its servers, whereas a user begins with an empty one
		this.redis.kill();
		restartFrom(this.dump);
	}

	/** Returns the address for one more instance, with a delay in each direction. */
	String link(Duration distance) {
		Link link = new Link(FaultProxy.start(this.redis.port()), distance);
		link.heal();
		this.links.add(link);
		return link.proxy().redisUri();
	}

	/** Takes the dump from which the server is next restored. */
	void takeDump() {
		try {
			this.redis.execute("SAVE");
			this.dump = Files.readAllBytes(this.redis.directory().resolve("dump.rdb"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Causes a fault, and returns what ends it. */
	Runnable strike(Fault fault, Random random) {
		return switch (fault) {
			case KILLED -> kill(this.redis::restart);
			case RESTARTED_EMPTY -> kill(() -> restartFrom(new byte[0]));
			case RESTORED -> {
				byte[] old = this.dump;
				takeDump();
				yield kill(() -> restartFrom(old));
			}
			case FROZEN -> {
				this.redis.pause();
				yield this.redis::resume;
			}
			case CUT_OFF -> cut(this.links.size(), random);
			case PARTLY_CUT_OFF -> cut(random.nextInt(1, this.links.size()), random);
			case FLUSHED -> {
				this.redis.flushAll();
				yield () -> {
				};
			}
		};
	}

	private Runnable kill(Runnable restart) {
		this.redis.kill();
		return restart;
	}

	private Runnable cut(int count, Random random) {
		List<Link> shuffled = new ArrayList<>(this.links);
		Collections.shuffle(shuffled, random);
		List<Link> cut = shuffled.subList(0, count);
		cut.stream().map(Link::proxy).forEach(CUTS.get(random.nextInt(CUTS.size())));
		return () -> cut.forEach(Link::heal);
	}

	/** Redis reads only its append-only file, which may begin with a dump. */
	private void restartFrom(byte[] data) {
		Path directory = this.redis.directory();
		try (Stream<Path> files = Files.walk(directory)) {
			for (Path file : files.filter((each) -> !each.equals(directory))
				.sorted(Collections.reverseOrder())
				.toList()) {
				Files.delete(file);
			}
			if (data.length > 0) {
				Files.write(directory.resolve("appendonly.aof"), data);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.redis.restart();
	}

	@Override
	public void close() {
		this.links.forEach((link) -> link.proxy().close());
		this.redis.close();
	}

	private record Link(FaultProxy proxy, Duration delay) {

		void heal() {
			this.proxy.heal();
			this.proxy.delay(this.delay);
		}

	}

}
