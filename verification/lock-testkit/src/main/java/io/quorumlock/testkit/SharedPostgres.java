package io.quorumlock.testkit;

import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL server that all tests of a JVM share. It starts when the first test asks
 * for a database.
 */
final class SharedPostgres {

	private static @Nullable PostgresDatabase server;

	private static int databases;

	private SharedPostgres() {
	}

	static synchronized PostgresDatabase createDatabase() {
		if (server == null) {
			server = startProcessOrContainer();
			// This server never crashes, and creating a database writes hundreds of files
			server.execute("alter system set fsync = off");
			server.execute("select pg_reload_conf()");
		}
		String name = "test_" + ++databases;
		server.execute("create database " + name);
		return new Database(server, name);
	}

	private static PostgresDatabase startProcessOrContainer() {
		try {
			PostgresServer process = PostgresServer.start();
			Runtime.getRuntime().addShutdownHook(new Thread(process::close));
			return process;
		}
		catch (UnsupportedPlatformException ex) {
			return new Container(Containers.startPostgres(ex), "postgres");
		}
	}

	private record Container(int port, String name) implements PostgresDatabase {

		@Override
		public void close() {
			// Testcontainers removes it when this JVM has ended
		}

	}

	private record Database(PostgresDatabase server, String name) implements PostgresDatabase {

		@Override
		public int port() {
			return this.server.port();
		}

		@Override
		public void close() {
			this.server.execute("drop database if exists " + this.name + " with (force)");
		}

	}

}
