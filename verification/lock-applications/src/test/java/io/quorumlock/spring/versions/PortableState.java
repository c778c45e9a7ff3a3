package io.quorumlock.spring.versions;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The rows for the {@link StoredState} of the portable store, on PostgreSQL. */
final class PortableState {

	private static final String INSERT = "insert into lock_record (record_key, record_stamp, head, tail)%n"
			+ "values (%s, %d, %s, %s);%n";

	private PortableState() {
	}

	static String record(Store store) {
		return String.join("",
				new JdbcTemplate(new DriverManagerDataSource(store.url())).query(
						"select quote_literal(encode(record_key, 'escape')), record_stamp, quote_literal(head), "
								+ "quote_nullable(tail) from lock_record order by record_key",
						(row, index) -> INSERT.formatted(row.getString(1), row.getLong(2), row.getString(3),
								row.getString(4))));
	}

}
