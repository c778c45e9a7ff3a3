package io.quorumlock.testkit;

import java.io.File;

/**
 * Says whether this machine can run servers as processes and send them signals.
 * {@code -Dtests.processes=false} shows what the tests do on a machine that cannot.
 */
public final class Platform {

	private Platform() {
	}

	/**
	 * Requires that servers can run as processes, which can be paused and killed.
	 * @throws UnsupportedPlatformException if they cannot
	 */
	public static void requireProcesses() {
		if (File.separatorChar == '\\' || "false".equals(System.getProperty("tests.processes"))) {
			throw new UnsupportedPlatformException("Servers cannot run as processes with signals on this platform");
		}
	}

}
