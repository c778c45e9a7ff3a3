package io.quorumlock.spring.event;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;

/**
 * Keeps audit events in a file, one per line, and detects later changes to the file.
 * Wherever a line was changed, removed or inserted, {@link #find} returns an event of the
 * type {@code AUDIT_CHAIN_BROKEN}.
 * <p>
 * The file alone cannot reveal that lines were removed from its beginning or end, or that
 * it was rewritten completely. The class is thread-safe, but only one process may use the
 * file.
 */
public final class FileAuditEventRepository implements AuditEventRepository {

	private static final Logger logger = Loggers.get(FileAuditEventRepository.class);

	private static final String FIRST_LINE_OF_0_1 = "anchor\t";

	/** Each attempt reads the whole file, which grows for as long as they fail. */
	private static final Duration PAUSE_AFTER_FAILED_CUT = Duration.ofHours(1);

	private final Path file;

	private final int maxEvents;

	private final Duration maxAge;

	private String lastHash = AuditChain.ORIGIN;

	private int count;

	private Instant oldest = Instant.MAX;

	private Instant noCutBefore = Instant.MIN;

	/** Whether the last line may lack its line break, for example after a crash. */
	private boolean torn;

	/**
	 * Opens the file, and continues the chain after its last event.
	 * @param maxEvents how many events to keep. Old events are removed when the file has
	 * twice as many.
	 * @throws UncheckedIOException if the file cannot be read or created
	 */
	public FileAuditEventRepository(Path file, int maxEvents, Duration maxAge) {
		this.file = file.toAbsolutePath();
		this.maxEvents = maxEvents;
		this.maxAge = maxAge;
		try {
			Path directory = this.file.getParent();
			if (directory != null) {
				Files.createDirectories(directory);
			}
			String text = read();
			if (text.startsWith(FIRST_LINE_OF_0_1)) {
				setAside();
				text = "";
			}
			this.torn = !text.isEmpty() && !text.endsWith("\n");
			List<String> lines = text.lines().toList();
			if (AuditChain.read(lines).stream().anyMatch((event) -> event.getType().equals(AuditChain.BROKEN))) {
				logger.warn("The audit log {} was changed, or its last line is incomplete. Look for events of the "
						+ "type AUDIT_CHAIN_BROKEN to find the lines. Further events are still appended. The cause "
						+ "may be a crash during a write, two processes that share the file, or an edit", file);
			}
			measure(lines);
			for (int i = lines.size() - 1; i >= 0; i--) {
				if (AuditChain.parse(lines.get(i), Instant.MAX) != null) {
					this.lastHash = AuditChain.hash(lines.get(i));
					break;
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(
					"Cannot open the audit log " + file + ". Check the path in 'lock.audit.file', and its permissions",
					ex);
		}
	}

	/** Tolerates bytes that are no UTF-8, because a crash can cut a character in two. */
	private String read() throws IOException {
		return Files.exists(this.file) ? new String(Files.readAllBytes(this.file), StandardCharsets.UTF_8) : "";
	}

	private void setAside() throws IOException {
		Path kept = this.file.resolveSibling(this.file.getFileName() + ".0.1");
		for (int i = 2; Files.exists(kept); i++) {
			kept = this.file.resolveSibling(this.file.getFileName() + ".0.1-" + i);
		}
		Files.move(this.file, kept);
		logger.info("The audit log {} has the format of version 0.1. It was moved to {}, and a new log begins",
				this.file, kept);
	}

	private void measure(List<String> lines) {
		this.count = lines.size();
		this.oldest = lines.isEmpty() ? Instant.MAX : time(lines.get(0));
	}

	/**
	 * Appends an event.
	 * @throws UncheckedIOException if the file cannot be written
	 */
	@Override
	public synchronized void add(AuditEvent event) {
		String line = AuditChain.write(event, this.lastHash);
		try {
			Files.writeString(this.file, (this.torn ? "\n" : "") + line + "\n", StandardOpenOption.CREATE,
					StandardOpenOption.APPEND);
			this.torn = false;
			this.lastHash = AuditChain.hash(line);
			this.count++;
			this.oldest = this.oldest.isAfter(event.getTimestamp()) ? event.getTimestamp() : this.oldest;
		}
		catch (IOException ex) {
			this.torn = true;
			throw new UncheckedIOException("Cannot write to the audit log " + this.file
					+ ". Check the path in 'lock.audit.file', and its permissions", ex);
		}
		cutIfDue(event.getTimestamp());
	}

	private void cutIfDue(Instant now) {
		Instant expired = now.minus(this.maxAge);
		boolean isDue = this.count >= 2L * this.maxEvents
				|| this.oldest.isBefore(expired.minus(this.maxAge.dividedBy(10)));
		if (!isDue || now.isBefore(this.noCutBefore)) {
			return;
		}
		try {
			cut(expired);
		}
		catch (IOException ex) {
			this.noCutBefore = now.plus(PAUSE_AFTER_FAILED_CUT);
			logger.warn(
					"Cannot remove old events from the audit log {}, so the file keeps growing. New events are "
							+ "still written. Let the application create and rename files in that directory, and in a "
							+ "container, mount the directory instead of the file. The next attempt is in an hour",
					this.file, ex);
		}
	}

	private void cut(Instant expired) throws IOException {
		List<String> lines = read().lines().toList();
		int first = Math.max(0, lines.size() - this.maxEvents);
		while (first < lines.size() && time(lines.get(first)).isBefore(expired)) {
			first++;
		}
		List<String> kept = lines.subList(first, lines.size());
		Path next = this.file.resolveSibling(this.file.getFileName() + ".next");
		Files.write(next, kept);
		Files.move(next, this.file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
		measure(kept);
	}

	/**
	 * Returns when a line was written, or {@link Instant#MAX} if the line cannot be read.
	 */
	private static Instant time(String line) {
		AuditEvent event = AuditChain.parse(line, Instant.MAX);
		return (event != null) ? event.getTimestamp() : Instant.MAX;
	}

	@Override
	public synchronized List<AuditEvent> find(@Nullable String principal, @Nullable Instant after,
			@Nullable String type) {
		try {
			List<String> lines = read().lines().toList();
			return AuditChain.read(lines).stream().filter(AuditChain.matching(principal, after, type)).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read the audit log " + this.file
					+ ". Check the path in 'lock.audit.file', and its permissions", ex);
		}
	}

}
