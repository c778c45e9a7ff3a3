package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.PortableFence;
import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Finds out whether {@code lock.fence-transactions} would be of no use, because none of
 * the application's databases can be fenced.
 */
final class FenceObstacleFinder {

	/** An application without one of these drivers is spared the connections. */
	static final List<String> DRIVERS = List.of("org.sqlite.JDBC", "org.hsqldb.jdbc.JDBCDriver");

	private FenceObstacleFinder() {
	}

	/**
	 * Returns the reason as a part of a sentence, or {@code null} if a database can be
	 * fenced or does not answer.
	 */
	static @Nullable String find(ConfigurableListableBeanFactory beans) {
		if (beans.containsBean("io.quorumlock.lockTransactionFence")
				|| DRIVERS.stream().noneMatch((driver) -> ClassUtils.isPresent(driver, beans.getBeanClassLoader()))) {
			return null;
		}
		PortableFence fence = new PortableFence((any) -> false);
		String obstacle = null;
		try {
			for (DataSource dataSource : new DataSourceBeans(beans).all()) {
				try (Connection connection = dataSource.getConnection()) {
					obstacle = fence.obstacleIn(connection);
				}
				if (obstacle == null) {
					return null;
				}
			}
			return obstacle;
		}
		catch (SQLException | RuntimeException ex) {
			Loggers.get(FenceObstacleFinder.class).debug("A database did not tell what it is", ex);
			return null;
		}
	}

}
