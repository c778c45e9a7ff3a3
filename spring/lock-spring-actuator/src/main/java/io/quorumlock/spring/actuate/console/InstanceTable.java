package io.quorumlock.spring.actuate.console;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredInstance;
import org.jspecify.annotations.Nullable;

/**
 * Renders the running instances with their versions and their nodes. An instance that has
 * stopped renewing its entry comes last, until the entry expires.
 *
 * @param registered the entries in the store, or {@code null} if they could not be read
 * @param active the instances that hold a lock or lead a role. They are listed even if
 * they have no entry, as with version 0.2 on a database
 * @param disagreement why the instances are not known to use the same nodes and quorum,
 * or {@code null} if they are
 */
record InstanceTable(@Nullable List<RegisteredInstance> registered, Set<String> active, @Nullable String disagreement) {

	private static final int MAX_ROWS = 100;

	Stream<String> ids() {
		return entries().map(RegisteredInstance::id);
	}

	/**
	 * Returns the latest entry for each id, because a killed process leaves its entry
	 * beside that of its successor.
	 */
	private Stream<RegisteredInstance> entries() {
		List<RegisteredInstance> all = Objects.requireNonNullElse(this.registered, List.of());
		return all.stream()
			.collect(Collectors.toMap(RegisteredInstance::id, (each) -> each,
					BinaryOperator.minBy(Comparator.comparing(RegisteredInstance::age)), TreeMap::new))
			.values()
			.stream();
	}

	/** Speaks of nodes and quorums only if this instance or another has several nodes. */
	String html(UnaryOperator<String> badge, boolean hasSeveralNodes) {
		boolean isQuorum = hasSeveralNodes || entries().anyMatch((each) -> each.nodeSet().quorum() > 1);
		List<Html.Row> rows = (this.registered != null) ? rows(badge) : List.of();
		return Html.section("instances", "Instances",
				Html.table(List
					.of("Instance", "Library version", "State", isQuorum ? "Quorum and nodes" : "Store", "Last seen"),
						rows.stream().limit(MAX_ROWS),
						(this.registered != null) ? "No instance has registered in the store."
								: "Unknown, because the store has not answered or has refused the query.")
						+ Html.more(rows.size() - MAX_ROWS) + agreement(isQuorum));
	}

	private String agreement(boolean isQuorum) {
		return "<p id=\"lock-agreement\">" + ((this.disagreement != null)
				? Html.state("warn", "no agreement") + " " + Html.words(this.disagreement)
				: Html.state("good", "all agree") + " All instances use the same "
						+ (isQuorum ? "nodes and the same quorum" : "store"))
				+ ".</p>";
	}

	private List<Html.Row> rows(UnaryOperator<String> badge) {
		Set<String> known = ids().collect(Collectors.toSet());
		Stream<Html.Row> running = entries().filter((each) -> !each.silent())
			.map((each) -> row(each, badge, Html.state("good", "running")));
		Stream<Html.Row> unregistered = this.active.stream()
			.filter((id) -> !known.contains(id))
			.sorted()
			.map((id) -> Html.row(attribute(id), badge.apply(id), "unknown", "holds a lock or leads", "unknown", ""));
		Stream<Html.Row> silent = entries().filter(RegisteredInstance::silent)
			.map((each) -> row(each, badge, Html.state("warn", "silent") + " <small>probably stopped</small>"));
		return Stream.concat(Stream.concat(running, unregistered), silent).toList();
	}

	private static Html.Row row(RegisteredInstance instance, UnaryOperator<String> badge, String state) {
		return Html.row(attribute(instance.id()), badge.apply(instance.id()),
				Html.escape(Objects.requireNonNullElse(instance.version(), "unknown")), state,
				votes(instance.nodeSet()),
				(instance.age().toSeconds() > 0) ? DurationFormat.text(instance.age()) + " ago" : "just now");
	}

	private static String votes(PeerNodeSet set) {
		return set.nodes().isEmpty() ? "unknown" : ((set.quorum() > 1) ? set.quorum() + " of " : "")
				+ set.names().stream().map(Html::name).collect(Collectors.joining(", "));
	}

	private static String attribute(String id) {
		return "data-instance=\"" + Html.escape(id) + '"';
	}

}
