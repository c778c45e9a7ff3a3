package io.quorumlock.verification.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.soak.Violation.Kind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets one Redis server after the other fail under four busy instances. {@code -Dminutes}
 * says for how long, {@code -Dnodes} names the sizes of the quorums that run side by
 * side, and {@code -Dsoaked} names a release to run instead of this version. The logs are
 * left in {@code target/soak}.
 */
@RealTime
@OpenEnded
@Installed("cc")
class SoakTests {

	/** The violations that the release is known for. */
	private static final Set<Kind> OF_THE_RELEASE = EnumSet.of(Kind.FAILED_SAVE, Kind.FAILED_READ, Kind.STALE_READ,
			Kind.FALLEN_TOKEN, Kind.LOST_LOCK, Kind.LOST_ROLE);

	@Test
	void noCallerNoticesTheFaults() throws IOException, InterruptedException {
		String version = System.getProperty("soaked", Soak.PRESENT);
		String classPath = Soak.classPath(version);
		Duration length = Duration.ofMinutes(Long.getLong("minutes", 2));
		List<CompletableFuture<SoakJournal>> runs = Stream.of(System.getProperty("nodes", "3,5").split(",", -1))
			.map((nodes) -> CompletableFuture.supplyAsync(
					() -> soak(version, classPath, Integer.parseInt(nodes), length, (kinds) -> false),
					(task) -> new Thread(task, "soak-" + nodes).start()))
			.toList();
		CompletableFuture.allOf(runs.toArray(CompletableFuture<?>[]::new)).join();
		List<SoakJournal> journals = runs.stream().map(CompletableFuture::join).toList();
		assertThat(journals.stream().flatMap((journal) -> journal.examples().stream()))
			.as("the first violation of each kind with -Dseed=%d, see target/soak", Cases.seed())
			.isEmpty();
		for (SoakJournal journal : journals) {
			assertThat(journal.count(Observation.Kind.RAN)).as("the job runs in %s", journal.folder()).isPositive();
			assertThat(journal.terms()).as("the terms in %s", journal.folder()).isPositive();
		}
	}

	@Test
	void theLastReleaseFailsTheSoak() throws IOException, InterruptedException {
		SoakJournal journal = soak("1.0-rc3", Soak.classPath("1.0-rc3"), 3, Duration.ofMinutes(20),
				(kinds) -> !Collections.disjoint(kinds, OF_THE_RELEASE));
		assertThat(journal.violations().keySet()).containsAnyElementsOf(OF_THE_RELEASE);
	}

	private static SoakJournal soak(String version, String classPath, int nodes, Duration length,
			Predicate<Set<Kind>> isEnough) {
		try (Soak soak = new Soak(version, nodes, Cases.seed())) {
			soak.run(classPath, length, isEnough);
			return soak.journal();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
