package io.quorumlock.testkit;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends a process that does not read its input soon after this JVM has ended, even if this
 * JVM was killed or the process is paused: a small shell reads the input instead.
 */
final class Lifeline {

	// Ctrl-C goes to all processes of a terminal's foreground group. The server must
	// outlive its clients, which
	// release their leases then, so it gets a session of its own; macOS has no setsid
	// command
	private static final String SCRIPT = """
			trap '' INT HUP
			exec 3<&0 </dev/null
			{ read -r end <&3; kill -0 $$ && sleep 2 && kill -KILL $$; } >/dev/null 2>&1 &
			exec 3<&-
			command -v setsid >/dev/null && exec setsid "$@"
			command -v perl >/dev/null && exec perl -MPOSIX=setsid -e 'setsid; exec @ARGV' "$@"
			exec "$@"
			""";

	private Lifeline() {
	}

	/**
	 * Ties a command to this JVM. The process keeps its ID, as the shell replaces itself
	 * with the command.
	 */
	static List<String> tie(List<String> command) {
		if (File.separatorChar == '\\') {
			return command;
		}
		List<String> tied = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
		tied.addAll(command);
		return tied;
	}

}
