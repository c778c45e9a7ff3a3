package io.quorumlock.spring.schedule.stored;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import io.quorumlock.node.LineCodec;
import org.jspecify.annotations.Nullable;

/**
 * The stored record of which schedule of a job is in force, and since when. Earlier times
 * of that schedule are not caught up. The former schedule is kept as well, because
 * instances with different schedules may start in turns during a deployment.
 */
public record ScheduleInForce(Entry current, @Nullable Entry former) {

	/** The marker that is saved as the schedule of a job whose cron is disabled. */
	public static final String DISABLED = "off";

	/** The marker that is saved as the former schedule if the store had lost the log. */
	private static final String LOST = "lost";

	public static ScheduleInForce restored(Entry current) {
		return new ScheduleInForce(current, new Entry(LOST, current.since(), false));
	}

	public boolean wasRestored() {
		return this.former != null && this.former.schedule().equals(LOST);
	}

	public static @Nullable ScheduleInForce read(String text) {
		List<Entry> entries = text.lines().map(Entry::read).takeWhile(Objects::nonNull).toList();
		return entries.isEmpty() ? null
				: new ScheduleInForce(entries.get(0), (entries.size() > 1) ? entries.get(1) : null);
	}

	/**
	 * Returns the log as it is after an instance with the given schedule has started.
	 * @param wasDueSince tells whether the schedule had a scheduled time between a given
	 * instant and now
	 */
	public static ScheduleInForce after(@Nullable ScheduleInForce inForce, String schedule, Instant now,
			Predicate<Instant> wasDueSince) {
		if (inForce == null) {
			return new ScheduleInForce(new Entry(schedule, now, true), null);
		}
		if (inForce.current.schedule().equals(schedule)) {
			return inForce;
		}
		Entry former = inForce.former;
		boolean continues = former != null && former.schedule().equals(schedule)
				&& !wasDueSince.test(inForce.current.since());
		return new ScheduleInForce((former != null && continues) ? former : new Entry(schedule, now, false),
				inForce.current);
	}

	public String text() {
		return this.current.text() + ((this.former != null) ? "\n" + this.former.text() : "");
	}

	/**
	 * A schedule that came into force.
	 *
	 * @param schedule a digest of the schedule and the lock
	 * @param isFirst whether no other schedule was recorded before. Runs that versions up
	 * to 0.3 have saved may then belong to this schedule
	 */
	public record Entry(String schedule, Instant since, boolean isFirst) {

		public Entry {
			since = since.truncatedTo(ChronoUnit.MILLIS);
		}

		static @Nullable Entry read(String line) {
			return LineCodec.read(line, (fields) -> new Entry(fields.next(), Instant.ofEpochMilli(fields.number()),
					fields.optional().isPresent()));
		}

		String text() {
			return LineCodec.join(this.schedule, this.since.toEpochMilli(), this.isFirst ? "first" : null);
		}

	}

}
