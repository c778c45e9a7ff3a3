package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * A Galera cluster of two MariaDB servers on the loopback interface.
 */
public final class GaleraPair implements AutoCloseable {

	/** Where Debian installs Galera, together with MariaDB. */
	private static final Path PROVIDER = Path.of("/usr/lib/galera/libgalera_smm.so");

	/**
	 * Galera calls this script on both nodes to copy the data to the one that joins. That
	 * node has a copy already, so the script passes on only the position in the log.
	 */
	private static final String STATE_TRANSFER = """
			#!/bin/sh
			position="$(dirname "$0")/position"
			case "$*" in
			*joiner*)
				echo "ready 127.0.0.1:0"
				while [ -e "$0" ] && [ ! -s "$position" ]; do sleep 0.1; done
				cat "$position" ;;
			*)
				while [ "$1" != --gtid ]; do shift; done
				echo "$2" >"$position"
				printf 'continue\\ndone %s\\n' "$2" ;;
			esac
			""";

	private final Path scripts;

	private final List<InstalledServer> nodes = new ArrayList<>();

	private GaleraPair(Path scripts) {
		this.scripts = scripts;
	}

	/**
	 * Starts both nodes, and waits until they answer.
	 * @return the cluster
	 * @throws UnsupportedPlatformException if Galera is not installed
	 */
	public static GaleraPair start() {
		if (!Files.exists(PROVIDER)) {
			throw new UnsupportedPlatformException("Galera is not installed at " + PROVIDER);
		}
		try {
			GaleraPair pair = new GaleraPair(Files.createTempDirectory("galera"));
			Files.setPosixFilePermissions(Files.writeString(pair.scripts.resolve("wsrep_sst_position"), STATE_TRANSFER),
					PosixFilePermissions.fromString("rwx------"));
			int first = FreePorts.next();
			InstalledServer founder = InstalledServer.mariaDb(pair::withScripts, options(first, ""));
			pair.nodes.add(founder);
			pair.nodes.add(founder.copy(pair::withScripts, options(FreePorts.next(), "127.0.0.1:" + first)));
			return pair;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** The timeouts are so long that a busy machine does not split the cluster. */
	private static String[] options(int port, String cluster) {
		return new String[] { "--wsrep-on=ON", "--wsrep-provider=" + PROVIDER, "--binlog-format=ROW",
				"--innodb-autoinc-lock-mode=2", "--wsrep-sst-method=position", "--wsrep-node-address=127.0.0.1:" + port,
				"--wsrep-cluster-address=gcomm://" + cluster,
				"--wsrep-provider-options=gcache.size=16M;gmcast.listen_addr=tcp://127.0.0.1:" + port
						+ ";ist.recv_addr=127.0.0.1:" + FreePorts.next()
						+ ";evs.suspect_timeout=PT5M;evs.inactive_timeout=PT10M" };
	}

	private List<String> withScripts(List<String> command) {
		List<String> complete = new ArrayList<>(List.of("env", "PATH=" + this.scripts + ":" + System.getenv("PATH")));
		complete.addAll(command);
		return complete;
	}

	/**
	 * Returns the nodes.
	 * @return the node that has founded the cluster, and the one that has joined it
	 */
	public List<InstalledServer> nodes() {
		return List.copyOf(this.nodes);
	}

	@Override
	public void close() {
		this.nodes.forEach(InstalledServer::close);
		Directories.delete(this.scripts);
	}

}
