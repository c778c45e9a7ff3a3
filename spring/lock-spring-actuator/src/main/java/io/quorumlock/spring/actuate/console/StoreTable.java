package io.quorumlock.spring.actuate.console;

import java.util.List;
import java.util.Map;

import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.actuate.NodeSyncDescriptor;

/**
 * Renders the state of the store. It speaks of nodes and votes only if there are several
 * nodes.
 *
 * @param products what each node is, such as "PostgreSQL", by its name
 * @param sync whether each node of a Redis quorum is in sync, by its name
 */
record StoreTable(QuorumHealth health, Map<String, String> products, Map<String, NodeSyncDescriptor> sync) {

	private static final String NO_LOCKS = "no lock can be acquired";

	boolean hasSeveralNodes() {
		return this.health.nodes().size() > 1;
	}

	String tile() {
		if (hasSeveralNodes()) {
			return votes();
		}
		if (this.health.nodes().isEmpty()) {
			return Html.tile("bad", "Store", "No answer", "its state is unknown");
		}
		NodeHealth node = this.health.nodes().get(0);
		String product = Html.escape(this.products.getOrDefault(node.node(), "The store"));
		if (!node.up()) {
			return Html.tile("bad", "Store", product + (isUnused(node) ? " is not used" : " is down"), NO_LOCKS);
		}
		return node.voting() ? Html.tile("good", "Store", product + " is up", "locks can be acquired")
				: Html.tile("bad", "Store", product + " is not ready", NO_LOCKS + " yet");
	}

	private String votes() {
		int nodes = this.health.nodes().size();
		int voting = this.health.voting();
		int needed = this.health.needed();
		String votes = voting + " of " + nodes + ((voting == 1) ? " nodes votes" : " nodes vote");
		return (voting < needed) ? Html.tile("bad", "Store", votes, NO_LOCKS) : Html
			.tile((voting < nodes) ? "warn" : "good", "Store", votes, "a lock needs " + Html.count(needed, "vote"));
	}

	String html() {
		return Html.section("nodes", "Store",
				Html.table(List.of(hasSeveralNodes() ? "Node" : "Server", "State", "Answers in"),
						this.health.nodes().stream().map(this::row), "The store has not answered."));
	}

	private Html.Row row(NodeHealth node) {
		String product = this.products.getOrDefault(node.node(), "");
		// The node of MongoDB or etcd is named after its product, and has no address
		String title = product.isEmpty() ? Html.name(node.node()) : Html.escape(product)
				+ (product.equalsIgnoreCase(node.node()) ? "" : " <small>" + Html.name(node.node()) + "</small>");
		return Html.row("data-node=\"" + Html.escape(node.node()) + '"', title, state(node),
				(node.latency() != null) ? DurationFormat.text(node.latency()) : "–");
	}

	private String state(NodeHealth node) {
		if (isUnused(node)) {
			return Html.state("warn", "not used") + " " + Html.words(node.detail());
		}
		String word = !node.up() ? Html.state("bad", "down") : node.voting()
				? Html.state("good", hasSeveralNodes() ? "votes" : "up") : Html.state("warn", "quarantined");
		return word + " " + Html.words(node.detail()) + syncState(node);
	}

	private String syncState(NodeHealth node) {
		NodeSyncDescriptor found = this.sync.get(node.node());
		if (found == null || !node.up()) {
			return "";
		}
		return " " + ((found.syncDetail() != null)
				? Html.state("warn", "not in sync") + " " + Html.words(found.syncDetail())
				: Html.state("good", "in sync"));
	}

	private static boolean isUnused(NodeHealth node) {
		return node.detail().contains(NodeProblem.LISTS_DIFFER);
	}

}
