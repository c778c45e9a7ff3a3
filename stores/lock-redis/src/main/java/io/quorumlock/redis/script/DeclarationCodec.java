package io.quorumlock.redis.script;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.RedisProcess;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link BatchCodec} for the operation of {@code witness-rules.lua},
 * which describes the format of the lines.
 */
final class DeclarationCodec {

	private DeclarationCodec() {
	}

	static List<String> encode(Declaration declaration) {
		StringBuilder lines = new StringBuilder();
		for (Declaration.Use use : declaration.uses()) {
			lines.append("\n" + use.process().identity() + " " + use.process().run() + " " + use.silentMillis());
		}
		return List.of("d", declaration.id(), Long.toString(declaration.number()),
				Long.toString(declaration.guardMillis()), declaration.holder(), lines.toString());
	}

	/**
	 * Parses a line for each rival, which has the asking instance's process, the two
	 * times of {@link Declaration.Rival}, and the holder.
	 */
	static @Nullable Answer readRivals(String text) {
		String[] lines = text.split("\n", -1);
		List<Declaration.Rival> rivals = new ArrayList<>();
		for (int i = 1; i < lines.length; i++) {
			String[] fields = lines[i].split(" ", 5);
			rivals.add(new Declaration.Rival(new RedisProcess(fields[0], fields[1]), fields[4],
					BatchCodec.number(fields[2]), BatchCodec.number(fields[3])));
		}
		return lines[0].equals("D") ? new Answer.Rivals(List.copyOf(rivals)) : null;
	}

}
