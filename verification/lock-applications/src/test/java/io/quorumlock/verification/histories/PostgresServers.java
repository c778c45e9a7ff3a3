package io.quorumlock.verification.histories;

import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresServer;
import org.jspecify.annotations.Nullable;

/** PostgreSQL behind an address that can move to a lagging standby server. */
final class PostgresServers implements Servers {

	private PostgresServer primary = PostgresServer.start();

	private final FaultProxy address = FaultProxy.start(this.primary.port());

	private @Nullable PostgresServer standby;

	/** Starts the server for the next failover, which otherwise starts only then. */
	void addStandby() {
		this.standby = this.primary.standby();
	}

	@Override
	public String addresses() {
		return this.primary.url().replace(":" + this.primary.port(), ":" + this.address.port()) + "&connectTimeout=2";
	}

	@Override
	public Runnable strike(Action fault, int choice) {
		PostgresServer server = this.primary;
		switch (fault) {
			case CRASH -> {
				server.crash();
				return server::restart;
			}
			case DROP_CONNECTIONS -> server.execute("select pg_terminate_backend(pid) from pg_stat_activity "
					+ "where pid <> pg_backend_pid() and backend_type = 'client backend'");
			case FAILOVER -> {
				this.primary = (this.standby != null) ? this.standby : server.standby();
				this.standby = null;
				// It gets nothing of what the former primary writes from now on
				this.primary.promote();
				server.crash();
				this.address.redirect(this.primary.port());
				this.address.reset();
				server.close();
			}
			default -> throw new IllegalArgumentException("PostgreSQL has no fault " + fault);
		}
		return () -> {
		};
	}

	@Override
	public void close() {
		this.address.close();
		this.primary.close();
		if (this.standby != null) {
			this.standby.close();
		}
	}

}
