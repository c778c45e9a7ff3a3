package io.quorumlock.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A file that lists what is offered, a line for each thing. Additions are recorded on
 * command. What was recorded stays.
 */
final class Recording {

	private static final String REMOVED = "%s: programs, dashboards and scripts rely on what is missing now or has "
			+ "changed. Let it work as before; if it has a better name or place, deprecate it. Only what no release "
			+ "has had may go: then remove its line by hand";

	private static final String ADDED = "%s: something new is offered. If it is meant to stay, record it: "
			+ "mvn -q -pl :lock-compatibility -am test -Dtest='*RecordTests' " + "-Doffered.record=true";

	private Recording() {
	}

	static void compare(String file, Set<String> offered) throws IOException {
		Path path = Offered.FOLDER.resolve(file);
		Set<String> recorded = new TreeSet<>(Files.exists(path) ? Files.readAllLines(path) : List.of());
		assertThat(without(recorded, offered)).as(REMOVED, path).isEmpty();
		if (Boolean.getBoolean("offered.record")) {
			recorded.addAll(offered);
			Files.write(path, recorded);
		}
		assertThat(without(offered, recorded)).as(ADDED, path).isEmpty();
	}

	private static Set<String> without(Set<String> lines, Set<String> others) {
		Set<String> rest = new TreeSet<>(lines);
		rest.removeAll(others);
		return rest;
	}

}
