package io.quorumlock.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.mongodb.client.MongoClient;
import io.etcd.jetcd.Client;
import io.quorumlock.benchmark.contestant.Field;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisServer;
import net.javacrumbs.shedlock.provider.mongo.MongoLockProvider;

import org.springframework.util.Assert;

/** Finds the versions of the servers and their clients, for the facts of a report. */
public final class Versions {

	private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

	private Versions() {
	}

	/** Returns the name and version of the Redis server that the benchmarks start. */
	public static String ofRedis() {
		try (RedisServer server = RedisServer.start()) {
			return "Redis " + server.info().get("redis_version");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the name and version of a running database server. */
	public static String ofDatabase(String url) {
		try (Connection connection = DriverManager.getConnection(url)) {
			DatabaseMetaData server = connection.getMetaData();
			return server.getDatabaseProductName() + " "
					+ server.getDatabaseProductVersion().replaceFirst("[ -].*", "");
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the names and versions of the installed servers and of their clients. */
	public static String ofMongoDbAndEtcd() {
		return Stream
			.concat(Stream.of("mongod", "etcd").flatMap((name) -> Programs.find(name).stream()).map(Versions::of),
					Stream.of(MongoClient.class, MongoLockProvider.class, Client.class).map(Library::version))
			.collect(Collectors.joining(", "));
	}

	/**
	 * Returns the list with the options and versions of a section on MongoDB and etcd,
	 * after an empty line.
	 */
	public static String ofSecondField(String workload) {
		return "\n- Options: `-Dworkloads=" + workload + " -Dstores=" + Field.OPTION + "`\n- Versions: "
				+ ofMongoDbAndEtcd() + "\n";
	}

	private static String of(Path program) {
		try {
			byte[] output = new ProcessBuilder(program.toString(), "--version").start().getInputStream().readAllBytes();
			Matcher version = VERSION.matcher(new String(output, StandardCharsets.UTF_8));
			Assert.state(version.find(), () -> program + " has not printed its version");
			return program.getFileName() + " " + version.group();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
