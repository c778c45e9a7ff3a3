package com.example.shop;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

import org.springframework.jdbc.core.JdbcTemplate;

/** Restores and reads the tables of the shop. */
public final class Tables {

	private final JdbcTemplate jdbc;

	Tables(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	void reset(List<Topic> topics) {
		topics.forEach((topic) -> this.jdbc.batchUpdate(topic.reset().toArray(String[]::new)));
	}

	List<String> rows(List<Topic> topics) {
		List<String> rows = new ArrayList<>();
		for (Topic topic : topics) {
			for (String table : topic.tables()) {
				rows.addAll(this.jdbc.query("select * from " + table, (row, number) -> describe(table, row)));
			}
		}
		Collections.sort(rows);
		return rows;
	}

	private static String describe(String table, ResultSet row) throws SQLException {
		List<String> columns = new ArrayList<>();
		for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
			String name = row.getMetaData().getColumnName(i).toLowerCase(Locale.ROOT);
			// The revisions of Envers are numbered across all runs
			if (!name.equals("rev")) {
				columns.add(name + "=" + value(row, i));
			}
		}
		return table + columns;
	}

	private static String value(ResultSet row, int column) throws SQLException {
		if (row.getObject(column) == null) {
			return "null";
		}
		return switch (row.getMetaData().getColumnTypeName(column)) {
			case "BINARY VARYING", "BINARY LARGE OBJECT" -> Arrays.toString(row.getBytes(column));
			case "oid" -> largeObject(row, column);
			default -> row.getString(column);
		};
	}

	/** Returns the content of a LOB on PostgreSQL, whose number differs in each run. */
	private static String largeObject(ResultSet row, int column) throws SQLException {
		try (var query = row.getStatement().getConnection().prepareStatement("select lo_get(?::oid)")) {
			query.setLong(1, row.getLong(column));
			try (ResultSet content = query.executeQuery()) {
				content.next();
				return content.getString(1);
			}
		}
	}

}
