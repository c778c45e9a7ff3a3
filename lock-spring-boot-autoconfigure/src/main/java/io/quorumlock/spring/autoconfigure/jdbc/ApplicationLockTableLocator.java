package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.TableLocation;
import io.quorumlock.spring.transaction.DataSourceIdentity;
import io.quorumlock.spring.transaction.LockTableLocator;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/** Tells the fence where the locks are, if they are in the application's database. */
final class ApplicationLockTableLocator implements LockTableLocator {

	private final Supplier<Optional<DataSourceStore>> database;

	ApplicationLockTableLocator(ObjectProvider<DatabaseNode> store) {
		this.database = SingletonSupplier
			.of(() -> (store.getIfUnique() instanceof DataSourceStore own) ? Optional.of(own) : Optional.empty());
	}

	@Override
	public @Nullable String schemaIn(DataSource dataSource) {
		return this.database.get()
			.filter((own) -> DataSourceIdentity
				.matches(TransactionFenceAutoConfiguration.ofTransactions(own.dataSource()), dataSource))
			.flatMap(DataSourceStore::tableLocation)
			.map(TableLocation::schema)
			.orElse(null);
	}

	@Override
	public boolean isLeftBy(Connection connection) throws SQLException {
		String url = String.valueOf(connection.getMetaData().getURL());
		return this.database.get()
			.flatMap(DataSourceStore::connectedUrl)
			.filter((own) -> !DatabaseAddress.of(own, "").equals(DatabaseAddress.of(url, "")))
			.isPresent();
	}

}
