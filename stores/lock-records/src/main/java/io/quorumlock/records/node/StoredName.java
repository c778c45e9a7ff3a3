package io.quorumlock.records.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;

/** The record of a lock name. */
record StoredName(String name, NameRecord record) {

	private static final int FREE = 0;

	private static final int GRANTED = 1;

	private static final int YIELDED = 2;

	static StoredName of(String key, String text) {
		return RecordCodec.read(text, "a lock", (in) -> {
			String name = in.string();
			long highestToken = in.number();
			long keptUntil = in.number();
			long queueKeptUntil = in.number();
			long state = in.number();
			NameRecord.Grant grant = (state == FREE) ? null : new NameRecord.Grant(new SessionId(in.string()),
					in.number(), in.number(), (state == YIELDED) ? in.string() : null);
			List<NameRecord.Waiter> queue = new ArrayList<>();
			for (long left = in.number(); left > 0; left--) {
				queue.add(new NameRecord.Waiter(new SessionId(in.string()), in.number(), in.number(), in.number()));
			}
			Map<String, NameRecord.Value> savedValues = new HashMap<>();
			for (long left = in.number(); left > 0; left--) {
				savedValues.put(in.string(),
						new NameRecord.Value(new SavedValue(in.number(), in.number(), in.string()), in.number()));
			}
			return new StoredName(name.isEmpty() ? key.substring(RecordKeys.NAMES.length()) : name,
					new NameRecord(highestToken, grant, keptUntil, queue, queueKeptUntil, savedValues));
		});
	}

	/** Returns the text to store, without the saved values whose retention has passed. */
	String text(long nowMillis) {
		NameRecord.Grant grant = this.record.grant();
		List<Object> fields = new ArrayList<>(List.of(RecordKeys.isPlain(this.name) ? "" : this.name,
				this.record.highestToken(), this.record.keptUntil(), this.record.queueKeptUntil()));
		if (grant == null) {
			fields.add(FREE);
		}
		else {
			String successor = grant.successor();
			fields.addAll(List.of((successor != null) ? YIELDED : GRANTED, grant.session().reveal(), grant.lease(),
					grant.token()));
			if (successor != null) {
				fields.add(successor);
			}
		}
		fields.add(this.record.queue().size());
		for (NameRecord.Waiter each : this.record.queue()) {
			fields.addAll(List.of(each.session().reveal(), each.lease(), each.token(), each.highestToken()));
		}
		Map<String, NameRecord.Value> savedValues = new TreeMap<>(this.record.savedValues());
		savedValues.values().removeIf((each) -> each.keptUntil() <= nowMillis);
		fields.add(savedValues.size());
		savedValues.forEach((key, each) -> fields.addAll(
				List.of(key, each.saved().token(), each.saved().revision(), each.saved().value(), each.keptUntil())));
		return RecordCodec.join(fields);
	}

}
