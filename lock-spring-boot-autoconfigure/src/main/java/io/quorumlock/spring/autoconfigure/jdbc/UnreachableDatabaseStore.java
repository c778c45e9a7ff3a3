package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.NoStore;

/**
 * Takes the place of an R2DBC database that the locks cannot reach through JDBC, for
 * example because that driver is missing.
 */
final class UnreachableDatabaseStore extends NoStore implements DatabaseNode {

	UnreachableDatabaseStore(InvalidLockPropertyException reason) {
		super(reason);
	}

}
