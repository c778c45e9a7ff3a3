package io.quorumlock.election.campaign;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

import io.quorumlock.node.LineCodec;

/**
 * The text with which an instance tells through the mailbox for which roles it campaigns.
 * It consists of the word {@code stands}, followed by each role and its priority.
 */
final class CandidateNotice {

	private static final String WORD = "stands";

	private CandidateNotice() {
	}

	/** Returns the text for the priorities by role, which is empty if there are none. */
	static String text(Map<String, Integer> priorities) {
		return priorities.isEmpty() ? ""
				: priorities.entrySet()
					.stream()
					.map((each) -> LineCodec.join(each.getKey(), each.getValue()))
					.collect(Collectors.joining(" ", WORD + " ", ""));
	}

	/** Returns the priorities by role, or none if the text cannot be read. */
	static Map<String, Integer> read(String text) {
		String[] words = text.split(" ", -1);
		if (!words[0].equals(WORD) || words.length % 2 == 0) {
			return Map.of();
		}
		try {
			Map<String, Integer> priorities = new HashMap<>();
			for (int i = 1; i < words.length; i += 2) {
				priorities.put(words[i], Integer.parseInt(words[i + 1]));
			}
			return priorities;
		}
		catch (NumberFormatException ex) {
			return Map.of();
		}
	}

}
