package io.quorumlock.spring.event;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.audit.AuditEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FileAuditEventRepository} and the {@link AuditChain} that it writes.
 */
class FileAuditEventRepositoryTests {

	private static final Instant START = Instant.parse("2026-11-22T03:00:00.123Z");

	@TempDir
	private Path directory;

	private Path file;

	@BeforeEach
	void name() {
		this.file = this.directory.resolve("logs/locks.audit");
	}

	@Test
	void eventIsFoundAsItWasAddedWhateverItContains() {
		AuditEvent event = new AuditEvent(START, "shop-1", "LOCK_LOST",
				Map.of("lock", "orders/a\tb\nc\\d\r\\n", "token", "7"));
		repository(1000).add(event);
		assertThat(repository(1000).find(null, null, null)).singleElement().usingRecursiveComparison().isEqualTo(event);
	}

	@Test
	void eventsAreFoundByPrincipalTimeAndType() {
		FileAuditEventRepository repository = repository(1000);
		add(repository, 0, 3);
		repository.add(new AuditEvent(START, "alice", "AUTHENTICATION_SUCCESS", Map.of()));
		assertThat(locks(repository.find(null, START.plusSeconds(1), null))).containsExactly("orders/2");
		assertThat(repository.find("alice", null, null)).hasSize(1);
		assertThat(repository.find("alice", null, "LOCK_ACQUIRED")).isEmpty();
		assertThat(repository.find(null, null, "LOCK_ACQUIRED")).hasSize(3);
	}

	@Test
	void goesOnWhereItEnded() throws IOException {
		add(repository(1000), 0, 3);
		add(repository(1000), 3, 4);
		assertThat(Files.readAllLines(this.file)).hasSize(4);
		assertIntact();
	}

	@Test
	void changedRemovedSwappedAndInsertedLinesAreFound() throws IOException {
		assertBroken(2, (lines) -> lines.set(1, lines.get(1).replace("orders/1", "orders/7")));
		assertBroken(2, (lines) -> lines.remove(1));
		assertBroken(3, (lines) -> Collections.swap(lines, 2, 3));
		assertBroken(3, (lines) -> lines.add(2, "not an event"));
		assertBroken(3, (lines) -> lines.add(2, lines.get(0)));
		assertBroken(2, (lines) -> lines.set(1, AuditChain.write(event(9), AuditChain.hash(lines.get(0)))));
	}

	private void assertBroken(int line, Consumer<List<String>> change) throws IOException {
		Files.deleteIfExists(this.file);
		add(repository(1000), 0, 5);
		List<String> lines = new ArrayList<>(Files.readAllLines(this.file));
		change.accept(lines);
		Files.write(this.file, lines);
		FileAuditEventRepository repository = repository(1000);
		add(repository, 5, 6);
		List<AuditEvent> broken = repository.find(null, null, AuditChain.BROKEN);
		assertThat(broken).isNotEmpty();
		// A line that was changed together with its hash is found by the next
		assertThat(Integer.parseInt((String) broken.get(0).getData().get("line"))).isBetween(line, line + 1);
		assertThat(locks(repository.find(null, null, "LOCK_ACQUIRED"))).endsWith("orders/5");
	}

	@Test
	void lineThatACrashHasCutShortIsFoundAndTheNextStandsAlone() throws IOException {
		add(repository(1000), 0, 3);
		String content = Files.readString(this.file);
		Files.writeString(this.file, content.substring(0, content.length() - 80));
		FileAuditEventRepository repository = repository(1000);
		add(repository, 3, 5);
		assertThat(repository.find(null, null, null)).map(AuditEvent::getType)
			.containsExactly("LOCK_ACQUIRED", "LOCK_ACQUIRED", AuditChain.BROKEN, "LOCK_ACQUIRED", "LOCK_ACQUIRED");
	}

	@Test
	void characterThatACrashHasCutInTwoPreventsNeitherTheStartNorTheCut() throws IOException {
		add(repository(3), 0, 3);
		Files.write(this.file, new byte[] { 'M', (byte) 0xC3 }, StandardOpenOption.APPEND);
		FileAuditEventRepository repository = repository(3);
		assertThat(repository.find(null, null, AuditChain.BROKEN)).hasSize(1);
		add(repository, 3, 5);
		assertThat(Files.readAllLines(this.file)).hasSize(3);
	}

	@Test
	void cutThatFailsWarnsOnceAnHourAndLosesNoEvent() throws IOException {
		FileAuditEventRepository repository = repository(10);
		Path obstacle = Files.createDirectory(this.file.resolveSibling("locks.audit.next"));
		try (RecordedLog log = new RecordedLog(FileAuditEventRepository.class.getName())) {
			add(repository, 0, 50);
			assertThat(log.lines()).singleElement().asString().startsWith("WARN Cannot remove old events");
		}
		assertThat(Files.readAllLines(this.file)).hasSize(50);
		assertIntact();
		Files.delete(obstacle);
		add(repository, 3700, 3701);
		assertThat(Files.readAllLines(this.file)).hasSize(10);
	}

	@Test
	void isCutWithoutBreakingTheChain() throws IOException {
		add(repository(10), 0, 25);
		assertThat(Files.readAllLines(this.file)).hasSize(15);
		add(repository(10), 25, 26);
		assertIntact();
		assertThat(locks(repository(10).find(null, null, null))).startsWith("orders/10").endsWith("orders/25");
	}

	@Test
	void forgetsWhatIsTooOld() {
		FileAuditEventRepository repository = new FileAuditEventRepository(this.file, 1000, Duration.ofSeconds(10));
		add(repository, 0, 12);
		assertThat(locks(repository.find(null, null, null))).hasSize(12);
		add(repository, 12, 13);
		assertThat(locks(repository.find(null, null, null))).hasSize(11).startsWith("orders/2");
		assertIntact();
	}

	@Test
	void logOfTheLastReleaseGoesOn() throws IOException {
		copy("audit-0.2.txt");
		add(repository(1000), 0, 1);
		assertIntact();
		assertThat(locks(repository(1000).find(null, null, null))).containsExactly("orders/a\tb", "orders/a\tb",
				"orders/0");
	}

	@Test
	void logOfTheFirstReleaseIsSetAside() throws IOException {
		for (String kept : List.of("locks.audit.0.1", "locks.audit.0.1-2")) {
			copy("audit-0.1.txt");
			add(repository(1000), 0, 1);
			assertThat(this.file.resolveSibling(kept)).hasContent(resource("audit-0.1.txt"));
			assertThat(repository(1000).find(null, null, null)).map(AuditEvent::getType)
				.containsExactly("LOCK_ACQUIRED");
		}
	}

	@Test
	void lineOfALaterFormatIsNoChangeAndStays() throws IOException {
		add(repository(1000), 0, 2);
		String before = AuditChain.hash(Files.readString(this.file).strip());
		String later = "v2\tshop-1\tin some other way\t" + before;
		Files.writeString(this.file, later + "\t" + AuditChain.sha256(later) + "\n", StandardOpenOption.APPEND);
		add(repository(2), 2, 4);
		assertThat(repository(1000).find(null, null, null)).map(AuditEvent::getType)
			.containsExactly(AuditChain.NEWER, "LOCK_ACQUIRED", "LOCK_ACQUIRED");
	}

	private void copy(String resource) throws IOException {
		Files.createDirectories(this.directory.resolve("logs"));
		Files.writeString(this.file, resource(resource));
	}

	private static String resource(String name) throws IOException {
		try (InputStream content = Objects
			.requireNonNull(FileAuditEventRepositoryTests.class.getResourceAsStream(name))) {
			return new String(content.readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	private void assertIntact() {
		assertThat(repository(1000).find(null, null, AuditChain.BROKEN)).isEmpty();
	}

	private FileAuditEventRepository repository(int maxEvents) {
		return new FileAuditEventRepository(this.file, maxEvents, Duration.ofDays(1));
	}

	private static void add(FileAuditEventRepository repository, int first, int end) {
		IntStream.range(first, end).mapToObj(FileAuditEventRepositoryTests::event).forEach(repository::add);
	}

	private static AuditEvent event(int number) {
		return new AuditEvent(START.plusSeconds(number), "shop-1", "LOCK_ACQUIRED", Map.of("lock", "orders/" + number));
	}

	private static List<String> locks(List<AuditEvent> events) {
		return events.stream().map((event) -> String.valueOf(event.getData().get("lock"))).toList();
	}

}
