package io.quorumlock.verification.histories;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;

/** Independent Redis servers that keep an append-only file. */
final class RedisServers implements Servers {

	private final RedisQuorum quorum;

	RedisServers(int size) {
		this.quorum = RedisQuorum.start(size, "--appendonly", "yes", "--auto-aof-rewrite-percentage", "0");
		this.quorum.servers().forEach(RedisServer::letVoteWithRollCall);
	}

	@Override
	public String addresses() {
		return String.join(" ", this.quorum.uris());
	}

	@Override
	public Runnable strike(Action fault, int choice) {
		List<RedisServer> servers = this.quorum.servers();
		if (fault == Action.CRASH_ALL) {
			servers.forEach(RedisServer::kill);
			return () -> servers.forEach(RedisServer::restart);
		}
		return strike(fault, servers.get(choice % servers.size()));
	}

	static Runnable strike(Action fault, RedisServer server) {
		switch (fault) {
			case FREEZE -> {
				server.pause();
				return server::resume;
			}
			case CRASH, LOSE_DATA, LOSE_TAIL -> {
				server.kill();
				damageFiles(fault, server.directory());
				return server::restart;
			}
			case DROP_CONNECTIONS -> server.execute("CLIENT KILL TYPE normal");
			case FLUSH_SCRIPTS -> server.execute("SCRIPT FLUSH");
			case FLUSH -> server.flushAll();
			default -> throw new IllegalArgumentException("Redis has no fault " + fault);
		}
		return () -> {
		};
	}

	private static void damageFiles(Action fault, Path directory) {
		try (Stream<Path> files = Files.walk(directory)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				String name = file.getFileName().toString();
				if (fault == Action.LOSE_DATA && name.startsWith("appendonly")) {
					Files.delete(file);
				}
				else if (fault == Action.LOSE_TAIL && name.endsWith(".aof") && !name.endsWith(".base.aof")) {
					try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
						channel.truncate(Math.max(0, channel.size() - 20_000));
					}
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.quorum.close();
	}

}
