package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;

/** Opens a physical connection that no pool knows about. */
@FunctionalInterface
interface PhysicalConnectionOpener {

	Connection open() throws SQLException;

}
