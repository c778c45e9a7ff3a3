package io.quorumlock.spring.datasource.legacy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * The connection settings that version 0.3 would have copied from a {@code DataSource}.
 * That version overlooked the settings of wrappers and of some pools, and so created its
 * tables in another schema than the application's. This class works out which schema that
 * was. It never connects with these settings, which might lack encryption.
 *
 * @param url the URL, which may contain secrets
 * @param user the user
 * @param driverSettings the URL and the driver properties, by ascending precedence
 * @param schema the schema that was set on a new connection
 * @param catalog the catalog that was set on a new connection
 * @param statements the statements that were run on a new connection
 * @param isComplete whether the copy had every setting that chooses a schema
 */
public record LegacyConnectionSettings(String url, @Nullable String user, List<String> driverSettings,
		@Nullable String schema, @Nullable String catalog, List<String> statements, boolean isComplete) {

	private static final String NAME = "(?:\"[^\"]+\"|'[^']+'|`[^`]+`|[\\p{L}\\w$]+)";

	private static final String NAMES = "(" + NAME + "(?:\\s*,\\s*" + NAME + ")*)";

	private static final Pattern SCHEMA_SETTING = Pattern
		.compile("(?i)(?:\\b(?:currentSchema|search_path|schema)=|\\bset\\s+schema\\s+)" + NAMES);

	private static final Pattern SCHEMA_STATEMENT = Pattern
		.compile("(?i)(?:\\bsearch_path\\s*(?:to\\s|=)|\\bset\\s+schema\\s|\\buse\\s)\\s*" + NAMES
				+ "|set_config\\(\\s*'search_path'\\s*,\\s*'([^']*)'");

	private static final Pattern MYSQL_DATABASE = Pattern.compile("//[^/?]*/([^?]+)");

	/** The search path of a session whose client has not asked for one. */
	private static final String DEFAULT_PATH = """
			select case when source <> 'client' then reset_val else coalesce((select substr(c, 13)
				from pg_db_role_setting, unnest(setconfig) c
				where c like 'search_path=%' and setrole in (0, (select oid from pg_roles where rolname = session_user))
					and setdatabase in (0, (select oid from pg_database where datname = current_database()))
				order by setrole desc, setdatabase desc limit 1), boot_val) end, session_user
			from pg_settings where name = 'search_path'
			""";

	/**
	 * Returns the copy, or {@code null} if version 0.3 used the {@code DataSource}
	 * itself.
	 * @param hasAllSettings tests whether the object that version 0.3 read has shown it
	 * every setting that chooses a schema
	 */
	public static @Nullable LegacyConnectionSettings of(DataSource dataSource, Predicate<DataSource> hasAllSettings) {
		try {
			SimpleDriverDataSource derived = DataSourceBuilder.derivedFrom(dataSource)
				.type(SimpleDriverDataSource.class)
				.build();
			String url = derived.getUrl();
			if (url == null || derived.getDriver() == null) {
				return null;
			}
			DataSource root = root(dataSource);
			BeanWrapper pool = PropertyAccessorFactory.forBeanPropertyAccess(root);
			List<String> settings = new ArrayList<>();
			setting(pool, Properties.class, "dataSourceProperties", "dbProperties", "connectionProperties")
				.ifPresent((properties) -> properties.forEach((name, value) -> settings.add(name + "=" + value)));
			settings.add(url);
			List<String> statements = setting(pool, Object.class, "connectionInitSql", "initSQL", "connectionInitSqls")
				.stream()
				.flatMap((found) -> (found instanceof Collection<?> several) ? several.stream() : Stream.of(found))
				.map(String::valueOf)
				.toList();
			return new LegacyConnectionSettings(url, derived.getUsername(), settings,
					setting(pool, String.class, "schema", "defaultSchema").orElse(null),
					setting(pool, String.class, "catalog", "defaultCatalog").orElse(null), statements,
					hasAllSettings.test(root));
		}
		catch (RuntimeException ex) {
			return null;
		}
	}

	/** The object whose settings version 0.3 read. */
	@SuppressWarnings("ReferenceEquality")
	private static DataSource root(DataSource outer) {
		Object inner = (outer instanceof DelegatingDataSource delegating) ? delegating.getTargetDataSource()
				: AopProxyUtils.getSingletonTarget(outer);
		try {
			inner = (inner == null && outer.isWrapperFor(DataSource.class)) ? outer.unwrap(DataSource.class) : inner;
		}
		catch (SQLException | RuntimeException ex) {
			// The wrapper does not reveal its target
		}
		return (inner != outer && inner instanceof DataSource next) ? root(next) : outer;
	}

	private static <T> Optional<T> setting(BeanWrapper pool, Class<T> type, String... names) {
		return Stream.of(names)
			.filter(pool::isReadableProperty)
			.<@Nullable Object>map(pool::getPropertyValue)
			.filter(type::isInstance)
			.map(type::cast)
			.findFirst();
	}

	/** The schemas in which the copy looked for its tables, in their order. */
	public List<String> schemas(Connection connection, Dialect dialect) throws SQLException {
		if (dialect != Dialect.POSTGRESQL) {
			return schemas(dialect, "PUBLIC");
		}
		try (PreparedStatement statement = connection.prepareStatement(DEFAULT_PATH);
				ResultSet row = statement.executeQuery()) {
			boolean found = row.next();
			String path = Objects.toString(found ? row.getString(1) : null, "");
			String owner = Objects.requireNonNullElse(this.user, found ? row.getString(2) : "");
			return schemas(dialect, path).stream().map((name) -> name.equals("$user") ? owner : name).toList();
		}
	}

	List<String> schemas(Dialect dialect, String byDefault) {
		String path = last(SCHEMA_STATEMENT, this.statements);
		if (path != null) {
			return names(path, dialect);
		}
		if (dialect == Dialect.MYSQL || dialect == Dialect.MARIADB) {
			String database = (this.catalog != null) ? this.catalog
					: last(MYSQL_DATABASE, List.of(this.url.split("\\?", 2)[0]));
			return Stream.ofNullable(database).toList();
		}
		if (this.schema != null) {
			return List.of(this.schema);
		}
		List<String> decoded = this.driverSettings.stream().map(LegacyConnectionSettings::decode).toList();
		return names(Objects.requireNonNullElse(last(SCHEMA_SETTING, decoded), byDefault), dialect);
	}

	private static String decode(String setting) {
		return Pattern.compile("%([0-7]\\p{XDigit})")
			.matcher(setting)
			.replaceAll((code) -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
	}

	private static @Nullable String last(Pattern pattern, List<String> texts) {
		return texts.stream()
			.flatMap((text) -> pattern.matcher(text).results())
			.map((match) -> (match.group(1) != null) ? match.group(1) : match.group(2))
			.reduce((first, second) -> second)
			.orElse(null);
	}

	private static List<String> names(String path, Dialect dialect) {
		return Pattern.compile(NAME).matcher(path).results().map((match) -> {
			String name = match.group();
			if ("\"'`".indexOf(name.charAt(0)) >= 0) {
				return name.substring(1, name.length() - 1);
			}
			return (dialect == Dialect.POSTGRESQL) ? name.toLowerCase(Locale.ROOT) : name;
		}).toList();
	}

	@Override
	public String toString() {
		return "LegacyConnectionSettings";
	}

}
