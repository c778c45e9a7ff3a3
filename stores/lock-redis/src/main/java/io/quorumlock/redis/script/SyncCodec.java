package io.quorumlock.redis.script;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.quorumlock.node.Answer;
import io.quorumlock.node.SavedState;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SyncOperation;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link BatchCodec} for the operations of {@code sync-rules.lua}, which
 * describes the format of the lines.
 */
final class SyncCodec {

	private SyncCodec() {
	}

	static List<String> encode(SyncOperation operation) {
		if (operation instanceof SyncOperation.ReadRecord read) {
			return List.of("R", read.namespace());
		}
		if (operation instanceof SyncOperation.WriteRecord write) {
			return List.of("W", write.namespace(), write.text());
		}
		if (operation instanceof SyncOperation.Claim claim) {
			return List.of("C", claim.namespace(), claim.id(), Long.toString(claim.millis()));
		}
		if (operation instanceof SyncOperation.Scan scan) {
			return List.of("S", scan.namespace(), scan.cursor());
		}
		if (operation instanceof SyncOperation.Fetch fetch) {
			return List.of("F", fetch.ids().stream().map((id) -> "\n" + escape(id)).collect(Collectors.joining()));
		}
		SyncOperation.Merge merge = (SyncOperation.Merge) operation;
		return List.of("M", Long.toString(merge.nodeMillis()), Long.toString(merge.state().sweptToken()),
				lines(merge.state()));
	}

	private static String lines(SavedState state) {
		StringBuilder lines = new StringBuilder();
		state.values()
			.forEach((id, saved) -> lines
				.append("\nt\t" + escape(id) + "\t" + saved.value().token() + "\t" + saved.value().revision() + "\t"
						+ saved.remainingMillis() + "\t" + escape(saved.value().value())));
		state.highestTokens().forEach((name, token) -> lines.append("\nn\t" + escape(name) + "\t" + token));
		return lines.toString();
	}

	static boolean isPossible(SyncOperation operation, Answer answer) {
		if (operation instanceof SyncOperation.ReadRecord) {
			return answer instanceof Answer.SyncStatus;
		}
		if (operation instanceof SyncOperation.Scan || operation instanceof SyncOperation.Fetch) {
			return answer instanceof Answer.StatePage;
		}
		return answer instanceof Answer.Ok
				|| (operation instanceof SyncOperation.Claim && answer instanceof Answer.NotOwner);
	}

	/** Parses the components of {@link Answer.SyncStatus} in their order. */
	static @Nullable Answer readStatus(String text) {
		String[] fields = text.split(" ", 5);
		return (BatchCodec.number(fields[3]) <= 1) ? new Answer.SyncStatus(BatchCodec.number(fields[1]),
				BatchCodec.number(fields[2]), BatchCodec.number(fields[3]) == 1, fields[4]) : null;
	}

	/**
	 * Parses a page, whose first line has the clock of the node, the next cursor and the
	 * swept token.
	 */
	static @Nullable Answer readPage(String text) {
		String[] lines = text.split("\n", -1);
		Map<String, Answer.Saved> values = new LinkedHashMap<>();
		Map<String, Long> tokens = new LinkedHashMap<>();
		for (int i = 1; i < lines.length; i++) {
			String[] fields = lines[i].split("\t", -1);
			if (fields.length == 6 && fields[0].equals("t")) {
				values.put(unescape(fields[1]), new Answer.Saved(
						new SavedValue(BatchCodec.number(fields[2]), BatchCodec.number(fields[3]), unescape(fields[5])),
						BatchCodec.number(fields[4])));
			}
			else if (fields.length == 3 && fields[0].equals("n")) {
				tokens.put(unescape(fields[1]), BatchCodec.number(fields[2]));
			}
			else {
				return null;
			}
		}
		String[] head = lines[0].split(" ", -1);
		return (head.length == 4 && head[2].matches("[0-9]+")) ? new Answer.StatePage(
				new SavedState(values, tokens, BatchCodec.number(head[3])), BatchCodec.number(head[1]), head[2]) : null;
	}

	private static String escape(String text) {
		return text.replace("%", "%25").replace("\t", "%09").replace("\n", "%0A");
	}

	private static String unescape(String text) {
		return text.replace("%0A", "\n").replace("%09", "\t").replace("%25", "%");
	}

}
