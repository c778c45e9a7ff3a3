package io.quorumlock.sample.launcher;

import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.sample.Console;
import io.quorumlock.sample.launcher.LauncherSettings.Store;
import io.quorumlock.testkit.Platform;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.UnsupportedPlatformException;

/**
 * Starts the store, a database and three instances of the order service. It shows what
 * they do, and stops all of them when it ends.
 */
public final class SampleLauncher {

	private SampleLauncher() {
	}

	/**
	 * Runs the sample until the user ends it or an instance fails.
	 * @param args see {@link LauncherSettings}
	 */
	public static void main(String[] args) {
		try {
			Console.print(runIfSupported(LauncherSettings.of(args)));
		}
		catch (LaunchException ex) {
			Console.print(String.valueOf(ex.getMessage()));
		}
		System.exit(1);
	}

	private static String runIfSupported(LauncherSettings settings) {
		try {
			Platform.requireProcesses();
			return run(settings);
		}
		catch (UnsupportedPlatformException ex) {
			return PlatformAdvice.forThisMachine().line(settings.store(), String.valueOf(ex.getMessage()));
		}
	}

	private static String run(LauncherSettings settings) {
		Ports.requireFree("Redis", settings.redisPorts(), LauncherSettings.REDIS_PORT);
		Ports.requireFree("HTTP", settings.httpPorts(), LauncherSettings.HTTP_PORT);
		if (settings.endWithParent()) {
			ProcessHandle.current().parent().ifPresent(SampleLauncher::endWith);
		}
		Ensemble ensemble = new Ensemble(settings);
		Runtime.getRuntime().addShutdownHook(new Thread(ensemble::close, "end"));
		try (ensemble) {
			List<Node> nodes = ensemble.startNodes();
			ensemble.openControlRoom();
			ensemble.startInstances();
			explain(settings, nodes);
			return ensemble.awaitFailure();
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private static void endWith(ProcessHandle parent) {
		parent.onExit().thenRun(() -> System.exit(0));
	}

	private static void explain(LauncherSettings settings, List<Node> nodes) {
		if (settings.store() == Store.MONGODB) {
			Console.print("""
					Instances A, B and C of one service compete for locks and leaderships, which a MongoDB replica \
					set holds. Ctrl-C ends it all.
					  Open     http://localhost:%d/
					  MongoDB  %s, database sample
					  Health   http://localhost:%d/actuator/health
					  Try      kill -9 <the leader's pid, shown below>: another one leads within seconds
					           kill -9 %d: one member less, and %s
					""".formatted(settings.httpPort(),
					nodes.stream().map(Node::address).collect(Collectors.joining(", ")), settings.httpPorts().get(1),
					nodes.get(0).pid(), (nodes.size() > 2) ? "the others elect a primary" : "no lock is granted"));
			return;
		}
		if (settings.store() == Store.POSTGRESQL) {
			Console.print("""
					Instances A, B and C of one service compete for locks and leaderships, which their database holds. \
					Ctrl-C ends it all.
					  Open      http://localhost:%d/
					  Database  %s, user postgres
					  Health    http://localhost:%d/actuator/health
					  Try       kill -9 <the leader's pid, shown below>: another one leads within seconds
					            psql -c 'select * from lock_name': who holds what
					""".formatted(settings.httpPort(), nodes.get(0).address(), settings.httpPorts().get(1)));
			return;
		}
		Console.print("""
				Instances A, B and C of one service compete for locks and leaderships; %d Redis nodes vote. \
				Ctrl-C ends it all.
				  Open    http://localhost:%d/
				  Redis   %s, %s
				  Health  http://localhost:%d/actuator/health
				  Try     kill -9 <the leader's pid, shown below>: another one leads within seconds
				          kill %d: one Redis node less, and %s
				""".formatted(nodes.size(), settings.httpPort(),
				nodes.stream().map(Node::address).collect(Collectors.joining(", ")), RedisBinary.preferred().path(),
				settings.httpPorts().get(1), nodes.get(0).pid(),
				(nodes.size() > 2) ? "nothing changes" : "no lock is granted"));
	}

}
