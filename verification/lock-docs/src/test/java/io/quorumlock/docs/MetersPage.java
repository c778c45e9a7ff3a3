package io.quorumlock.docs;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.quorumlock.LossCause;
import io.quorumlock.QuarantineCause;
import io.quorumlock.spring.metrics.LockMeters;

/**
 * All meters, with the descriptions that they get when they are registered.
 */
final class MetersPage {

	private static final String PAGE = """
			= Meters
			// Written by GeneratedPageTests from LockMeters. Do not edit.

			If your application uses Micrometer, the library registers these meters, which the enum `LockMeters`
			lists for use in code. xref:operations.adoc#metrics[Operations] explains how to monitor them.

			[#locks]
			== Locks

			The meters of an annotated lock exist from startup. Those of any other lock appear with its first call, so
			Prometheus sees no increase for what happens before its next scrape. A lock's key is never a tag.

			%s
			The tag `cause` of `lock.lost` says xref:troubleshooting.adoc#lost-lock[why the lock was lost]:
			%s.

			[#store]
			== The store

			The meters of xref:glossary.adoc#node[nodes], which are the servers of the store, exist from startup.
			`lock.audit.broken` exists if the application has an xref:operations.adoc#audit[audit log].

			%s
			The tag `cause` of `lock.node.quarantines` says why the node was xref:glossary.adoc#quarantine[quarantined]:

			%s
			[#jobs]
			== Jobs

			Every instance reports the four gauges for the job as a whole. In a query, take the minimum of
			`lock.job.success.age` and the maximum of the other three. In contrast, add up `lock.job.runs` over all
			instances. A round of `forEach` counts as one run. xref:operations.adoc#job-states[Operations] explains when
			a job is overdue.

			The jobs of xref:jobs.adoc#schedule[`Jobs.schedule`] that have the same name share their meters, and each
			gauge has the highest value among them.

			%s
			Collecting the metrics causes no call to the store, because each instance refreshes what it knows about a
			job at least every 15 seconds, unless it has xref:jobs.adoc#many[hundreds of jobs]. A job that a
			`SchedulingConfigurer` registers gets its meters at its first call.

			NOTE: Prometheus renames the tag `job` to `exported_job`, because it has a label `job` of its own.

			[#leaders]
			== Leaders

			The meters of a xref:glossary.adoc#role[role] exist once the application is ready, except
			`lock.leader.skipped`.

			%s""";

	private MetersPage() {
	}

	static String text() {
		return PAGE.formatted(meters(Section.LOCKS), values(LossCause.class), meters(Section.STORE),
				causes(QuarantineCause.class), meters(Section.JOBS), meters(Section.LEADERS));
	}

	private static String meters(Section section) {
		return Arrays.stream(LockMeters.values())
			.filter((meter) -> Section.of(meter) == section)
			.sorted(Comparator.comparing(LockMeters::getName))
			.map(MetersPage::row)
			.collect(Collectors.joining("",
					"[cols=\"3,1,2,6\",options=\"header\"]\n|===\n| Meter | Type | Tags | Meaning\n", "|===\n"));
	}

	private static String row(LockMeters meter) {
		Meter.Id registered = LockMeters.descriptions()
			.map(new Meter.Id(meter.getName(), Tags.empty(), null, null, meter.getType()));
		String tags = Arrays.stream(meter.getKeyNames())
			.map((tag) -> " `" + tag.asString() + "`")
			.collect(Collectors.joining(","));
		return "\n| `%s`\n| %s\n|%s\n| %s\n".formatted(meter.getName(), lowerCase(meter.getType()), tags,
				Javadoc.asciidoc(registered.getDescription()));
	}

	private static String values(Class<? extends Enum<?>> type) {
		return Arrays.stream(type.getEnumConstants())
			.map((value) -> "`" + lowerCase(value) + "`")
			.collect(Collectors.joining(", "));
	}

	private static String causes(Class<? extends Enum<?>> type) {
		Map<String, String> meanings = Javadoc.constants(type);
		return Arrays.stream(type.getEnumConstants())
			.map((cause) -> "\n| `%s`\n| %s\n".formatted(lowerCase(cause), meanings.get(cause.name())))
			.collect(Collectors.joining("", "[cols=\"1,4\",options=\"header\"]\n|===\n| Cause | Meaning\n", "|===\n"));
	}

	private static String lowerCase(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	private enum Section {

		LOCKS, STORE, JOBS, LEADERS;

		/** Returns the section of a meter, which follows from its tags. */
		static Section of(LockMeters meter) {
			Map<LockMeters.Tag, Section> byTag = Map.of(LockMeters.Tag.NAME, LOCKS, LockMeters.Tag.JOB, JOBS,
					LockMeters.Tag.ROLE, LEADERS);
			return Arrays.stream(meter.getKeyNames())
				.filter(byTag::containsKey)
				.map(byTag::get)
				.findFirst()
				.orElse(STORE);
		}

	}

}
