package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorumlock.spring.versions.Store.Product;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * All that a version has stored, as text: commands for Redis, the records of MongoDB or
 * etcd, or a script for a database with the tables of that version. A store has absolute
 * times, and the text begins with the time at which it was recorded. When it is loaded,
 * all times move along, so that a lease that was held then is held now.
 */
final class StoredState {

	/**
	 * How old a record appears when it is loaded. The view of the killed instance has run
	 * out by then, so the next instance need not wait for its confirmation.
	 */
	private static final Duration AGE = Duration.ofMinutes(1);

	private static final String BEGINNING = "-- Recorded at ";

	/**
	 * Micro- or milliseconds since the epoch, between 2017 and 2033. They may follow a
	 * URL-encoded tab, or the zero with which a member is marked in Redis.
	 */
	private static final Pattern TIME = Pattern
		.compile("(?:(?<![0-9a-f])|(?<=%09|\t0))1[5-9]\\d{11}(\\d{3})?(?![0-9a-f])");

	private static final List<String> TABLES = List.of("lock_name", "lock_session", "lock_node", "lock_usage",
			"lock_fence", "lock_instance");

	private StoredState() {
	}

	/** Returns where the record of a release is on the class path. */
	static String resource(String release, Product product) {
		return "io/quorumlock/spring/versions/" + release + "/" + product + ".txt";
	}

	/**
	 * Records all that is in a store.
	 * @param store the store
	 * @param release the version that has written it
	 * @param jar the jar of that version, with its scripts
	 */
	static String record(Store store, String release, Path jar) throws IOException, SQLException {
		String state = switch (store.product()) {
			case REDIS -> recordKeys(store);
			case MONGODB -> MongoState.record(store);
			case ETCD -> new EtcdState(store).record();
			case PORTABLE -> script(scripts(store, release), jar) + PortableState.record(store);
			default -> script(scripts(store, release), jar) + recordRows(store, release);
		};
		return dated(state);
	}

	/** Puts the present time before a state. */
	static String dated(String state) {
		return BEGINNING + micros() + "\n" + state;
	}

	static String recordKeys(Store store) {
		StringBuilder commands = new StringBuilder();
		onRedis(store, (redis) -> {
			for (String key : new TreeSet<>(redis.keys("*"))) {
				if (redis.type(key).equals("hash")) {
					new TreeMap<>(redis.hgetall(key))
						.forEach((field, value) -> commands.append(line("HSET", key, field, value)));
				}
				else {
					commands.append(line("SET", key, redis.get(key)));
				}
			}
			ids(redis).forEach((name, id) -> replace(commands, id, name));
		});
		return commands.toString();
	}

	/** Joins words with tabs, and escapes the tabs and line breaks within them. */
	static String line(String... words) {
		return Stream.of(words)
			.map((word) -> word.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n"))
			.collect(Collectors.joining("\t", "", "\n"));
	}

	/** Returns the words that {@link #line} has joined. */
	static String[] words(String line) {
		return Stream.of(line.split("\t", -1)).map(String::translateEscapes).toArray(String[]::new);
	}

	private static void replace(StringBuilder text, String former, String next) {
		for (int at = text.indexOf(former); at >= 0; at = text.indexOf(former, at)) {
			text.replace(at, at + former.length(), next);
		}
	}

	/** The ids of the server and of its data. */
	private static Map<String, String> ids(RedisCommands<String, String> redis) {
		Map<String, String> ids = new TreeMap<>();
		redis.info().lines().map((line) -> line.split(":", 2)).forEach((entry) -> {
			if (entry[0].equals("run_id") || entry[0].equals("master_replid")) {
				ids.put("<" + entry[0] + ">", entry[1]);
			}
		});
		return ids;
	}

	static String script(List<String> names, Path version) throws IOException {
		try (ZipFile jar = new ZipFile(version.toFile())) {
			StringBuilder script = new StringBuilder();
			for (String name : names) {
				byte[] bytes = jar.getInputStream(jar.getEntry(name)).readAllBytes();
				script.append(new String(bytes, StandardCharsets.UTF_8));
			}
			return script.toString();
		}
	}

	/**
	 * Returns the names of the scripts with which an administrator creates the tables of
	 * a release. Only SQL databases have them.
	 */
	static List<String> scripts(Store store, String release) {
		if (store.product() == Product.PORTABLE) {
			return List.of("io/quorumlock/portable/table-postgresql.sql");
		}
		if (store.product().dialect() == null) {
			return List.of();
		}
		String dialect = store.product().dialect();
		List<String> names = new ArrayList<>(List.of("schema", "fence"));
		if (!release.equals("0.2")) {
			names.add("schema-0.3");
		}
		if (hasLoggedValues(store, release)) {
			names.add("schema-0.5");
		}
		return names.stream().map((name) -> "io/quorumlock/jdbc/" + name + "-" + dialect + ".sql").toList();
	}

	private static boolean hasLoggedValues(Store store, String release) {
		return store.product() == Product.POSTGRESQL && !List.of("0.2", "0.3", "0.4").contains(release);
	}

	private static String recordRows(Store store, String release) throws SQLException {
		List<String> tables = new ArrayList<>(TABLES);
		if (hasLoggedValues(store, release)) {
			tables.add("lock_text");
		}
		StringBuilder script = new StringBuilder();
		try (Connection connection = DriverManager.getConnection(store.url());
				Statement statement = connection.createStatement()) {
			for (String table : tables) {
				// The scripts have added the rows for the tables themselves
				String others = switch (table) {
					case "lock_instance" -> " where instance <> 'tables'";
					case "lock_text" -> " where name <> ''";
					default -> "";
				};
				try (ResultSet rows = statement.executeQuery(
						"select " + RecordedMarker.columns(store.product(), table) + " from " + table + others)) {
					while (rows.next()) {
						script.append(insert(store, table, rows));
					}
				}
			}
		}
		RecordedMarker.place(store).ifPresent((place) -> replace(script, place, RecordedMarker.PLACE));
		return script.toString();
	}

	private static String insert(Store store, String table, ResultSet row) throws SQLException {
		Map<String, String> expressions = RecordedMarker.expressions(store.product(), table, row);
		List<String> columns = new ArrayList<>();
		List<String> values = new ArrayList<>();
		for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
			String value = row.getString(i);
			if (value != null && !row.getMetaData().getColumnName(i).equals(RecordedMarker.WRITER)) {
				String column = row.getMetaData().getColumnName(i).toLowerCase(Locale.ROOT);
				String quoted = "'" + (store.product().dialect().equals("mysql") ? value.replace("\\", "\\\\") : value)
						+ "'";
				columns.add(column);
				values.add(expressions.getOrDefault(column, quoted));
			}
		}
		return "insert into %s (%s)%nvalues (%s);%n".formatted(table, String.join(", ", columns),
				String.join(", ", values));
	}

	/**
	 * Loads into an empty store what {@link #record} has returned.
	 */
	static void load(Store store, String recorded) throws SQLException {
		String state = movedToThePresent(recorded);
		switch (store.product()) {
			case REDIS -> loadKeys(store, state);
			case MONGODB -> MongoState.load(store, state);
			case ETCD -> new EtcdState(store).load(state);
			default -> loadRows(store, state);
		}
	}

	/** Returns the state of a {@link #dated} record, with all its times moved along. */
	static String movedToThePresent(String recorded) {
		long recordedAt = Long.parseLong(recorded.substring(BEGINNING.length(), recorded.indexOf('\n')));
		long passed = micros() - recordedAt - TimeUnit.MICROSECONDS.convert(AGE);
		return TIME.matcher(recorded.substring(recorded.indexOf('\n') + 1)).replaceAll((time) -> {
			boolean isMicros = time.group(1) != null;
			return Long.toString(Long.parseLong(time.group()) + (isMicros ? passed : passed / 1000));
		});
	}

	static void loadKeys(Store store, String state) {
		onRedis(store, (redis) -> state.lines().forEach((line) -> loadKey(redis, line)));
	}

	/** Removes the entries of the roll call of version 0.4, as if they had expired. */
	static void removeLegacyEntries(Store store) throws SQLException {
		if (store.product() == Product.REDIS) {
			onRedis(store, (redis) -> redis.hdel("lock:{0}:v1", "roll"));
			return;
		}
		try (Connection connection = DriverManager.getConnection(store.url());
				Statement statement = connection.createStatement()) {
			statement.execute("delete from lock_session where id like '@entry:%'");
		}
	}

	/** Returns the size of the view, and how many of its members have taken it. */
	static View view(Store store) {
		if (store.product() == Product.REDIS) {
			try (RedisClient client = RedisClient.create(store.url())) {
				String[] call = client.connect().sync().hget("lock:{0}:v1", "call").split(" ", -1);
				return new View(Integer.parseInt(call[3]), Integer.parseInt(call[5]));
			}
		}
		return new JdbcTemplate(new DriverManagerDataSource(store.url()))
			.queryForObject("select split_part(holder, ' ', 4), split_part(reply_channel, ' ', 1) from lock_session "
					+ "where id = '@roll'", (row, index) -> new View(row.getInt(1), row.getInt(2)));
	}

	private static void loadRows(Store store, String state) throws SQLException {
		String script = RecordedMarker.place(store)
			.map((place) -> state.replace(RecordedMarker.PLACE, place))
			.orElse(state);
		try (Connection connection = DriverManager.getConnection(store.url());
				Statement statement = connection.createStatement()) {
			for (String each : script.split(";\n")) {
				statement.execute(each);
			}
		}
	}

	private static void loadKey(RedisCommands<String, String> redis, String command) {
		String line = command;
		for (Map.Entry<String, String> id : ids(redis).entrySet()) {
			line = line.replace(id.getKey(), id.getValue());
		}
		String[] words = words(line);
		if (words[0].equals("HSET")) {
			redis.hset(words[1], words[2], words[3]);
		}
		else {
			redis.set(words[1], words[2]);
		}
	}

	static void onRedis(Store store, Consumer<RedisCommands<String, String>> commands) {
		try (RedisClient client = RedisClient.create(store.url())) {
			commands.accept(client.connect().sync());
		}
	}

	private static long micros() {
		// Holds at any speed: the stored times are dates, and the leases last an hour or
		// more
		return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
	}

	record View(int members, int takers) {
	}

}
