package io.quorumlock.sample.launcher;

import java.nio.file.Files;
import java.nio.file.Path;

import io.quorumlock.sample.launcher.LauncherSettings.Store;

/**
 * Tells the user in one line what to do if the servers of the sample do not run on a
 * platform.
 *
 * @param system the value of {@code os.name}
 * @param architecture the value of {@code os.arch}
 * @param alpine whether the system is Alpine Linux
 */
record PlatformAdvice(String system, String architecture, boolean alpine) {

	static PlatformAdvice forThisMachine() {
		return new PlatformAdvice(System.getProperty("os.name", ""), System.getProperty("os.arch", ""),
				Files.exists(Path.of("/etc/alpine-release")));
	}

	String line(Store store, String reason) {
		if (this.system.startsWith("Windows")) {
			return "The sample does not run on Windows itself. Install Linux with 'wsl --install', "
					+ "and start the sample there.";
		}
		if (store != Store.REDIS) {
			return "Leave out the option '%s' to run the sample on Redis. %s".formatted(LauncherSettings.STORE,
					reason.replaceAll("\\s+", " "));
		}
		return "The bundled Redis does not run on this machine. " + remedyForRedis() + ", and start the sample again.";
	}

	private String remedyForRedis() {
		if (this.system.startsWith("Mac") && this.architecture.equals("aarch64")) {
			return "Run 'brew install openssl@3'";
		}
		return this.alpine ? "Run 'apk add redis'" : "Install Redis so that 'redis-server' is on the PATH";
	}

}
