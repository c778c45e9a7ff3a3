package io.quorumlock.verification.histories;

import io.quorumlock.testkit.InstalledServer;

/**
 * One server of MySQL or MariaDB.
 *
 * @param server the server
 */
record MySqlServers(InstalledServer server) implements Servers {

	@Override
	public String addresses() {
		return this.server.url();
	}

	@Override
	public Runnable strike(Action fault, int choice) {
		this.server.crash();
		return this.server::restart;
	}

	@Override
	public void close() {
		this.server.close();
	}

}
