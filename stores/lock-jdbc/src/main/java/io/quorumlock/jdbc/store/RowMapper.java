package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads the current row of a result. */
@FunctionalInterface
public interface RowMapper<T> {

	T read(ResultSet row) throws SQLException;

}
