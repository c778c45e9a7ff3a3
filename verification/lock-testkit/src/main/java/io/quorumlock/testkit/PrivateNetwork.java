package io.quorumlock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/**
 * Commands that {@linkplain ChildJvm.Builder#wrappedIn wrap a JVM} in Linux namespaces.
 * The network there has only a loopback interface, so nothing can leave it, and servers
 * can listen on any port of any address that begins with 127.
 */
public final class PrivateNetwork {

	/** The program that a test has to name in {@code @Installed}. */
	public static final String PROGRAM = "ip";

	// With the machine's nsswitch.conf or its nscd, the C library could hand a query to a
	// service outside the network, through a Unix socket
	private static final String USE_NAME_SERVER = """
			folder="$1"
			mkdir -p "$folder"
			echo "nameserver $2" >"$folder/resolv.conf"
			echo "hosts: files dns" >"$folder/nsswitch.conf"
			mount -n --bind "$folder/resolv.conf" /etc/resolv.conf
			mount -n --bind "$folder/nsswitch.conf" /etc/nsswitch.conf
			[ ! -d /var/run/nscd ] || mount -n -t tmpfs none /var/run/nscd
			shift 2
			exec "$@"
			""";

	private PrivateNetwork() {
	}

	/**
	 * Returns the command that runs a program in a new network, where nothing answers its
	 * queries for names.
	 * @param folder a folder for the configuration of the resolver
	 * @return the command, to which the program is appended
	 * @throws UnsupportedPlatformException if this user cannot create namespaces
	 */
	public static List<String> create(Path folder) {
		if (!canCreateNamespaces()) {
			throw new UnsupportedPlatformException("This user cannot run 'unshare --net --mount'");
		}
		return List.of("unshare", "--net", "--mount", "sh", "-ec", "\"$0\" link set lo up\n" + USE_NAME_SERVER,
				ServerProcesses.program(PROGRAM).toString(), folder.toString(), ServerProcesses.HOST);
	}

	/**
	 * Returns the command that runs a program in the private network of this JVM, with a
	 * name server of its own.
	 * @param address the address of a {@link DnsServer}
	 * @param folder a folder for the configuration of the resolver
	 * @return the command, to which the program is appended
	 */
	public static List<String> withNameServer(String address, Path folder) {
		requireInside();
		return List.of("unshare", "--mount", "sh", "-ec", USE_NAME_SERVER, "sh", folder.toString(), address);
	}

	/** Fails if this JVM has another network interface than the loopback. */
	static void requireInside() {
		try {
			for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
				if (each.isUp() && !each.isLoopback()) {
					throw new IllegalStateException("This JVM can reach a network through " + each.getName()
							+ ". Start it with the command of PrivateNetwork.create");
				}
			}
		}
		catch (SocketException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean canCreateNamespaces() {
		try {
			return new ProcessBuilder("unshare", "--net", "--mount", "true").redirectError(Redirect.DISCARD)
				.start()
				.onExit()
				.join()
				.exitValue() == 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
