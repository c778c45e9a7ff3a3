package io.quorumlock.node;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.status.HolderOrWaiter;

/** The part of the {@link NodeRules} that answers {@link Operation.ListHeld}. */
record HeldNameListing(NodeRules rules, NodeState node) {

	Answer.Held page(Operation.ListHeld list) {
		NodeState.Page page = this.node.names(list.cursor());
		List<HeldName> held = new ArrayList<>();
		page.records().forEach((name, stored) -> {
			NameRecord record = stored.at(this.node.nowMillis());
			NameRecord.Grant grant = record.grant();
			SessionRecord owner = (grant != null && list.includes(name)) ? this.rules.living(grant.session(), this.node)
					: null;
			if (grant != null && owner != null) {
				held.add(new HeldName(name, owner.holder(), grant.token(), owner.expiresAt() - this.node.nowMillis(),
						waiting(record)));
			}
		});
		return new Answer.Held(List.copyOf(held), page.next());
	}

	private List<HolderOrWaiter> waiting(NameRecord record) {
		List<HolderOrWaiter> waiting = new ArrayList<>();
		for (NameRecord.Waiter waiter : record.queue()) {
			SessionRecord session = this.rules.living(waiter.session(), this.node);
			if (session != null && !waiter.isHolder()) {
				waiting.add(new HolderOrWaiter(session.holder(), waiter.token()));
			}
		}
		return List.copyOf(waiting);
	}

}
