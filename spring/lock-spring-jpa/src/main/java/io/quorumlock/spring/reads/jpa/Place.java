package io.quorumlock.spring.reads.jpa;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.List;

import io.quorumlock.spring.reads.jpa.TenantTables.Table;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * All that decides which rows a connection now finds under the names of some tables.
 *
 * @param tables names the server, the database, and the schema or the tables themselves
 * @param settings what the policies of these tables read
 */
record Place(String tables, String settings) {

	private static final String POSTGRES = """
			select concat(inet_server_addr(), ' ', inet_server_port(),
			        array(select to_regclass(name)::oid from unnest(?::text[]) name)),
			    concat(case when ?::boolean then current_user end,
			        array(select coalesce(current_setting(name, true), '') from unnest(?::text[]) name))""";

	private static final String MYSQL = "select concat_ws(' ', database(), @@hostname, @@port), ''";

	/** Asks the database, with one statement at most. */
	static Place of(SessionImplementor session, List<String> tables) {
		TenantTables catalog = FactoryHistory.of(session.getFactory()).tables();
		List<Table> known = tables.stream()
			.map((each) -> catalog.describe(session, each))
			.filter(Table::known)
			.toList();
		return session.doReturningWork((connection) -> {
			String database = EntityOrigins.Database.of(connection).toString();
			if (known.isEmpty()
					&& !List.of("MySQL", "MariaDB").contains(connection.getMetaData().getDatabaseProductName())) {
				return new Place(database + connection.getSchema(), "");
			}
			try (PreparedStatement statement = connection.prepareStatement(known.isEmpty() ? MYSQL : POSTGRES)) {
				if (!known.isEmpty()) {
					// A name with its schema would need the right to use that schema
					statement.setArray(1, connection.createArrayOf("text",
							tables.stream().filter(TenantTables::isUnqualified).toArray()));
					statement.setBoolean(2, known.stream().anyMatch(Table::hidesRows));
					statement.setArray(3, connection.createArrayOf("text",
							known.stream().flatMap((each) -> each.settings().stream()).sorted().toArray()));
				}
				try (ResultSet row = statement.executeQuery()) {
					row.next();
					return new Place(database + row.getString(1), row.getString(2));
				}
			}
		});
	}

}
