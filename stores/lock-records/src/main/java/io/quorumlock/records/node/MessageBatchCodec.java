package io.quorumlock.records.node;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.node.NodeDecision.Message;

/** Packs messages into the texts that a store publishes. */
final class MessageBatchCodec {

	/** The length from which a text takes no further message. */
	private static final int FULL = 16 * 1024;

	/** The limit of {@link RecordStore#publish}. */
	private static final int MAX_LENGTH = 32 * 1024;

	private MessageBatchCodec() {
	}

	/** Returns as few texts as possible. A message that fits into no text is left out. */
	static List<String> pack(List<Message> messages) {
		List<String> texts = new ArrayList<>();
		List<String> fields = new ArrayList<>();
		int length = 0;
		for (Message message : messages) {
			List<String> own = List.of(message.channel(), message.text());
			int ownLength = RecordCodec.join(own).length();
			if (length > 0 && length + ownLength > FULL) {
				texts.add(RecordCodec.join(fields));
				fields.clear();
				length = 0;
			}
			if (ownLength <= MAX_LENGTH) {
				fields.addAll(own);
				length += ownLength;
			}
		}
		if (length > 0) {
			texts.add(RecordCodec.join(fields));
		}
		return texts;
	}

	/** Returns the messages in a text, or none if it is not such a text. */
	static List<Message> unpack(String text) {
		try {
			return RecordCodec.read(text, "messages", (in) -> {
				List<Message> messages = new ArrayList<>();
				while (in.hasMore()) {
					messages.add(new Message(in.string(), in.string()));
				}
				return messages;
			});
		}
		catch (UnreadableRecordException ex) {
			return List.of();
		}
	}

}
