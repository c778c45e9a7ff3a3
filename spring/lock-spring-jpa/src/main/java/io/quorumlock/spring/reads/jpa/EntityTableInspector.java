package io.quorumlock.spring.reads.jpa;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.quorumlock.log.Loggers;
import org.hibernate.JDBCException;
import org.hibernate.dialect.DB2Dialect;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.HANADialect;
import org.hibernate.dialect.HSQLDialect;
import org.hibernate.dialect.MariaDBDialect;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.persister.entity.UnionSubclassEntityPersister;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Asks the database about the tables of the application's entities. The mapping does not
 * tell what they are like, because Hibernate may not have created them. The questions go
 * past Hibernate, which would log each one that fails. Thread-safe.
 */
final class EntityTableInspector {

	private static final Logger logger = Loggers.get(EntityTableInspector.class);

	private final Map<SelectableMapping, ColumnRounding> columns = new ConcurrentHashMap<>();

	/** Returns the type of a column, which is asked for only once. */
	ColumnRounding describe(SessionImplementor session, SelectableMapping column) {
		ColumnRounding known = this.columns.get(column);
		if (known == null) {
			ColumnRounding found = isPlain(column) ? ask(session, table(column), List.of(column)) : null;
			known = (found != null) ? found : ColumnRounding.OTHER;
			this.columns.put(column, known);
		}
		return known;
	}

	/** Returns whether the tables of an entity exist, with the columns that it maps. */
	boolean fit(SessionImplementor session, EntityPersister type) {
		List<SelectableMapping> mapped = new ArrayList<>();
		type.getIdentifierMapping().forEachSelectable((i, column) -> mapped.add(column));
		type.forEachAttributeMapping((attribute) -> attribute.forEachSelectable((i, column) -> mapped.add(column)));
		return mapped.stream()
			.filter(EntityTableInspector::isPlain)
			.collect(Collectors.groupingBy(EntityTableInspector::table))
			.entrySet()
			.stream()
			.allMatch((each) -> ask(session, each.getKey(), each.getValue()) != null);
	}

	/** An abstract class has no table of its own if each of its subclasses has one. */
	private static String table(SelectableMapping column) {
		String table = column.getContainingTableExpression();
		return (column instanceof ModelPart part
				&& part.findContainingEntityMapping() instanceof UnionSubclassEntityPersister union
				&& union.isAbstract() && union.containsTableReference(table)) ? union.getTableName() : table;
	}

	/** Returns {@code false} for an expression, such as a part of a JSON document. */
	private static boolean isPlain(SelectableMapping column) {
		String read = column.getCustomReadExpression();
		// The expression for a plain column is its name after a placeholder for the table
		return !column.isFormula()
				&& (read == null || read.substring(read.indexOf('.') + 1).equals(column.getSelectionExpression()));
	}

	/**
	 * Returns the type of the first column, or {@code null} if any of them is missing.
	 */
	private static @Nullable ColumnRounding ask(SessionImplementor session, String table,
			List<SelectableMapping> columns) {
		List<String> names = columns.stream().map((each) -> "t." + each.getSelectionExpression()).toList();
		String query = "select " + String.join(", ", names) + " from " + table + " t where 1 = 0";
		Dialect dialect = session.getJdbcServices().getDialect();
		// Hibernate 8 no longer says which databases cut a time off
		boolean roundsTimes = !(dialect instanceof MariaDBDialect || dialect instanceof DB2Dialect
				|| dialect instanceof HANADialect || dialect instanceof HSQLDialect);
		return session.doReturningWork((connection) -> {
			Attempt attempt = Attempt.begin(connection);
			try (Statement statement = connection.createStatement(); ResultSet none = statement.executeQuery(query)) {
				return ColumnRounding.of(none.getMetaData(), connection.getMetaData().getDriverName(), roundsTimes);
			}
			catch (SQLException ex) {
				JDBCException failure = session.getJdbcServices()
					.getSqlExceptionHelper()
					.getSqlExceptionConverter()
					.convert(ex, "Could not ask for columns", query);
				if (!(failure instanceof SQLGrammarException || isBusy(session, failure))) {
					throw ex;
				}
				logger.debug("Could not run {}", query, ex);
				attempt.undo();
				return null;
			}
			finally {
				attempt.end();
			}
		});
	}

	/** While the caller streams a result, MySQL's driver sends no other statement. */
	static boolean isBusy(SessionImplementor session, RuntimeException failure) {
		return failure instanceof GenericJDBCException && !session.getPersistenceContextInternal().isLoadFinished();
	}

}
