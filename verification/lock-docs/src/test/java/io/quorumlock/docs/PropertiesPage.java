package io.quorumlock.docs;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.testkit.PropertyMetadata;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.json.JsonParserFactory;

/**
 * All properties that are not deprecated, from the metadata that editors read.
 */
final class PropertiesPage {

	/** The properties that stand first, in this order, and in no other section. */
	private static final List<String> COMMON = List.of("lock.enabled", "lock.nodes", "lock.namespace",
			"lock.lease-time", "lock.wait-time", "lock.max-hold", "lock.fence-transactions", "lock.allow-failover",
			"lock.jdbc.initialize-schema", "lock.restart-guard");

	/** The sections, the more special ones first. */
	private static final List<String> PREFIXES = List.of("lock.leader.roles.", "lock.leader.", "lock.locks.",
			"lock.policy.", "lock.audit.", "lock.clock-drift.", "lock.retry.", "lock.", "management.");

	/** The order in which they stand. */
	private static final List<String> ORDER = List.of("lock.", "lock.locks.", "lock.policy.", "lock.clock-drift.",
			"lock.retry.", "lock.leader.", "lock.leader.roles.", "lock.audit.", "management.");

	private static final Map<String, String> TITLES = Map.of("lock.", "Locks and the store", "lock.locks.",
			"Settings for one lock", "lock.policy.", "Limits on names and times", "lock.clock-drift.", "Clock drift",
			"lock.retry.", "Pauses between attempts", "lock.leader.", "Leader election", "lock.leader.roles.",
			"Settings for one role", "lock.audit.", "Audit events", "management.",
			"Actuator endpoints and health indicators");

	/** The text above the table or list of each section. */
	private static final Map<String, String> INTRODUCTIONS = Map.of("lock.", """
			These properties configure the store and all locks, in addition to the <<common,common properties>>.
			A property that has _node_ in its name refers to a server of the store, and never to an instance of
			your application.
			""", "lock.locks.", """
			These properties apply to the locks with one name, whatever their keys are. Replace `<name>` with
			the lock name. They override the attributes of the annotation, so you can tune a lock without
			changing the code. A property that you leave out keeps the value of the annotation, or else the
			default for all locks.
			""", "lock.policy.", """
			These properties limit which locks the application may take, and for how long. If a property or an
			annotation violates a limit, the application fails to start. A call of the `LockManager` that
			violates a limit throws an exception.
			""", "lock.clock-drift.", """
			No two clocks run at exactly the same rate, so a holder treats its lock as expired slightly before
			the store does. These properties set that safety margin.
			""", "lock.retry.", """
			While a call waits for a lock that is taken, it tries again after pauses that grow. These properties
			set the length of the pauses. You rarely need to change them.
			""", "lock.leader.", """
			These properties are the defaults for all roles. See xref:leaders.adoc[Leaders and listeners] for
			examples.
			""", "lock.leader.roles.", """
			Each of these properties overrides the property of the same name under `lock.leader` for one role.
			Replace `<role>` with the name of the role.
			""", "lock.audit.", """
			These properties choose where the audit events of locks are kept, and for how long.
			""", "management.", """
			These properties work in the same way as those for Spring Boot's own endpoints and health
			indicators. By default, the endpoints are `read_only` and their responses are not cached, and the
			health indicators are enabled. See xref:operations.adoc#endpoints[Operations] for how to expose the
			endpoints.
			""");

	private PropertiesPage() {
	}

	static String text() {
		List<Row> all = rows();
		Map<String, Map<String, Row>> sections = all.stream()
			.filter((row) -> !COMMON.contains(row.name()))
			.collect(
					Collectors.groupingBy(
							(row) -> PREFIXES.stream()
								.filter((prefix) -> row.name().startsWith(prefix))
								.findFirst()
								.orElseThrow(),
							Collectors.toMap(Row::name, (row) -> row, (one, two) -> one, TreeMap::new)));
		StringBuilder text = new StringBuilder("""
				= Configuration properties and attributes
				// Written by GeneratedPageTests from the configuration metadata. Do not edit.

				This page lists the configuration properties of the starter, followed by the attributes of its
				annotations. The xref:glossary.adoc[glossary] explains the terms that the descriptions use, such as
				_store_, _lease_ and _role_.

				Write each duration with a unit, such as `500ms`, `30s`, `10m` or `1h`.

				[#common]
				== Common properties

				Most applications need only a few properties, and these ten are the most common ones.
				xref:stores.adoc#which-store[Stores] explains which store the library chooses if you name none.

				""");
		text.append(table(COMMON.stream()
			.map((name) -> all.stream().filter((row) -> row.name().equals(name)).findFirst().orElseThrow())
			.toList()));
		for (String prefix : ORDER) {
			String anchor = prefix.replaceAll("\\W", "-").replaceAll("-$", "");
			text.append("\n[#%s]\n== %s\n\n".formatted(anchor, TITLES.get(prefix)));
			Collection<Row> rows = sections.get(prefix).values();
			boolean isList = prefix.equals("lock.leader.roles.") || prefix.equals("management.");
			text.append(INTRODUCTIONS.get(prefix)).append('\n').append(isList ? list(rows) : table(rows));
		}
		return text.toString();
	}

	private static String table(Collection<Row> rows) {
		StringBuilder text = new StringBuilder("[cols=\"4,2,3,5\",options=\"header\"]\n|===\n");
		text.append("| Property | Type | Default | Meaning\n");
		rows.forEach((row) -> text.append(row.text()));
		return text.append("|===\n").toString();
	}

	private static String list(Collection<Row> rows) {
		return rows.stream().map(Row::name).collect(Collectors.joining("`\n* `", "* `", "`\n"));
	}

	private static List<Row> rows() {
		Map<String, Map<String, Object>> hints = section("hints");
		List<Row> rows = new ArrayList<>();
		section("properties").forEach((name, property) -> {
			if (!property.get("type").toString().startsWith("java.util.Map") && !property.containsKey("deprecation")) {
				rows.add(new Row(name, shortened(property.get("type").toString()), property.get("defaultValue"),
						Javadoc.asciidoc(property.get("description").toString()) + values(hints.get(name))));
			}
		});
		rows.addAll(entries("lock.locks.<name>.", LockProperties.class, "locks"));
		rows.addAll(entries("lock.leader.roles.<role>.", LockProperties.Leader.class, "roles"));
		return rows;
	}

	/**
	 * What can be set for each entry of a map, of which the metadata knows the type only.
	 */
	private static List<Row> entries(String prefix, Class<?> owner, String map) {
		Type type = Arrays.stream(owner.getRecordComponents())
			.filter((component) -> component.getName().equals(map))
			.map(RecordComponent::getGenericType)
			.findFirst()
			.orElseThrow();
		Class<?> entry = (Class<?>) ((ParameterizedType) type).getActualTypeArguments()[1];
		Map<String, String> meanings = Javadoc.components(entry);
		return Arrays.stream(entry.getRecordComponents())
			.map((component) -> new Row(prefix + DataObjectPropertyName.toDashedForm(component.getName()),
					shortened(component.getType().getName()), null, meanings.get(component.getName())))
			.toList();
	}

	@SuppressWarnings("unchecked")
	private static String values(Map<String, Object> hint) {
		if (hint == null || hint.containsKey("providers")) {
			return "";
		}
		return ((List<Map<String, Object>>) hint.get("values")).stream()
			.map((value) -> " +\n`%s`: %s".formatted(value.get("value"),
					Javadoc.asciidoc(value.get("description").toString())))
			.collect(Collectors.joining());
	}

	private static String shortened(String type) {
		return type.replaceAll("[\\w.$]+[.$](\\w+)", "$1");
	}

	@SuppressWarnings("unchecked")
	private static Map<String, Map<String, Object>> section(String name) {
		Map<String, Map<String, Object>> entries = new TreeMap<>();
		for (String json : PropertyMetadata.documents()) {
			for (Object each : (List<Object>) JsonParserFactory.getJsonParser().parseMap(json).get(name)) {
				Map<String, Object> entry = (Map<String, Object>) each;
				entries.put((String) entry.get("name"), entry);
			}
		}
		return entries;
	}

}
