package io.quorumlock.redis.server;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.Claim;
import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.HeldName;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedText;
import org.jspecify.annotations.Nullable;

/** Translates operations into the arguments of the script, and its reply into answers. */
public final class BatchCodec {

	private static final int SETTINGS = 4;

	/**
	 * Clocks that lag behind by less propose tokens above the fences of all names that
	 * were swept.
	 */
	private static final String SWEPT_AFTER_MICROS = Long.toString(TimeUnit.MINUTES.toMicros(1));

	private static final int MAX_OPERATION_LENGTH = 7;

	/** From here on, a double cannot distinguish a token from the next one. */
	private static final long LIMIT = 1L << 53;

	private static final int MAX_DIGITS = 16;

	private static final long NOT_A_NUMBER = -1;

	private final String skewMicros;

	/** A codec for one node. */
	public BatchCodec(RedisNodeSettings settings) {
		this.skewMicros = Long.toString(TimeUnit.MILLISECONDS.toMicros(settings.maxClockSkew().toMillis()));
	}

	/** Writes a batch. */
	public String[] encode(long connection, String run, List<Operation> operations) {
		List<String> arguments = new ArrayList<>(SETTINGS + operations.size() * MAX_OPERATION_LENGTH);
		arguments.add(Long.toString(connection));
		arguments.add(this.skewMicros);
		arguments.add(SWEPT_AFTER_MICROS);
		arguments.add(run);
		for (Operation operation : operations) {
			encode(operation, arguments);
		}
		return arguments.toArray(new String[0]);
	}

	private void encode(Operation operation, List<String> arguments) {
		if (operation instanceof Operation.Open open) {
			add(arguments, "o", open.session().reveal(), open.leaseMillis(), open.holder(), open.replyChannel());
		}
		else if (operation instanceof Operation.Renew renew) {
			add(arguments, "r", renew.session().reveal(), renew.leaseMillis());
		}
		else if (operation instanceof Operation.Close close) {
			add(arguments, "c", close.session().reveal());
		}
		else if (operation instanceof Operation.Acquire acquire) {
			add(arguments, "a", acquire.session().reveal(), acquire.lease(), acquire.name(), acquire.token(),
					acquire.token() + acquire.block() - 1, flag(acquire.enqueue()));
		}
		else if (operation instanceof Operation.Regrant regrant) {
			add(arguments, "g", regrant.session().reveal(), regrant.lease(), regrant.name(), regrant.token(),
					regrant.fence());
		}
		else if (operation instanceof Operation.Release release) {
			add(arguments, "x", release.session().reveal(), release.lease(), release.name());
		}
		else if (operation instanceof Operation.QueryOwner query) {
			add(arguments, "l", query.name());
		}
		else if (operation instanceof Operation.ListHeld list) {
			add(arguments, "n", list.prefix(), list.cursor());
		}
		else if (operation instanceof Operation.Yield yielded) {
			add(arguments, "y", yielded.session().reveal(), yielded.lease(), yielded.name(), yielded.to());
		}
		else if (operation instanceof Operation.SaveText save) {
			add(arguments, "s", save.session().reveal(), save.lease(), save.name(), save.key(), save.text().token(),
					save.text().revision(), save.text().text(), save.retentionMillis());
		}
		else if (operation instanceof Operation.ReadText read) {
			add(arguments, "m", read.session().reveal(), read.lease(), read.name(), read.key());
		}
		else if (operation instanceof Operation.QueryText query) {
			add(arguments, "t", query.name(), query.key());
		}
		else if (operation instanceof Operation.Announce announce) {
			add(arguments, "p", announce.channel(), announce.text());
		}
		else if (operation instanceof Operation.QueryStatus query) {
			add(arguments, "h", query.guardMillis());
		}
	}

	private static String flag(boolean value) {
		return value ? "1" : "0";
	}

	private static void add(List<String> arguments, Object... values) {
		for (Object value : values) {
			arguments.add(value.toString());
		}
	}

	/**
	 * Reads a reply strictly: anything that the script does not answer to such an
	 * operation counts as no answer, and never as a grant.
	 */
	public BatchResult decode(List<Operation> operations, @Nullable Object reply) {
		if (!(reply instanceof List<?> values)) {
			return new Answer.Unanswered("reply is not a list");
		}
		if (values.size() != operations.size()) {
			return new Answer.Unanswered("reply does not have one answer for each operation");
		}
		List<Answer> answers = new ArrayList<>(values.size());
		for (int i = 0; i < values.size(); i++) {
			Answer answer = (values.get(i) instanceof String text) ? readAnswer(text) : null;
			if (answer == null || !isPossible(operations.get(i), answer)) {
				return new Answer.Unanswered("reply is malformed");
			}
			answers.add(answer);
		}
		return new BatchResult.Answered(List.copyOf(answers));
	}

	private static boolean isPossible(Operation operation, Answer answer) {
		if (answer instanceof Answer.Failed) {
			return true;
		}
		if (operation instanceof Operation.Renew) {
			return answer instanceof Answer.Ok || answer instanceof Answer.Gone || answer instanceof Answer.Quarantined;
		}
		if (operation instanceof Operation.QueryStatus) {
			return answer instanceof Answer.VotingStatus;
		}
		if (operation instanceof Operation.Acquire) {
			return isVote(answer) || answer instanceof Answer.Ahead;
		}
		if (operation instanceof Operation.Regrant) {
			return isVote(answer) && !(answer instanceof Answer.Stale);
		}
		if (operation instanceof Operation.QueryOwner) {
			return answer instanceof Answer.Taken || answer instanceof Answer.Free
					|| answer instanceof Answer.Quarantined;
		}
		if (operation instanceof Operation.ListHeld) {
			return answer instanceof Answer.Held;
		}
		if (operation instanceof Operation.QueryText) {
			return answer instanceof Answer.Saved;
		}
		if (operation instanceof Operation.ReadText) {
			return answer instanceof Answer.Saved || answer instanceof Answer.NotOwner;
		}
		return answer instanceof Answer.Ok
				|| (operation instanceof Operation.SaveText && answer instanceof Answer.NotOwner);
	}

	private static boolean isVote(Answer answer) {
		return answer instanceof Answer.Granted || answer instanceof Answer.Taken || answer instanceof Answer.Stale
				|| answer instanceof Answer.NoSession || answer instanceof Answer.Quarantined;
	}

	/**
	 * Reads one answer of the script: a letter, then its fields, separated by blanks. The
	 * last field of {@code T} and {@code M}, a holder or a saved text, may contain blanks
	 * itself.
	 */
	private static @Nullable Answer readAnswer(String text) {
		String[] fields = text.split(" ", 5);
		return switch (fields[0]) {
			case "O" -> (fields.length == 1) ? new Answer.Ok() : null;
			case "G" -> (fields.length == 1) ? new Answer.Gone() : null;
			case "+" -> (fields.length == 1) ? new Answer.Granted() : null;
			case "N" -> (fields.length == 1) ? new Answer.NoSession() : null;
			case "T" -> readTaken(fields);
			case "S" -> {
				long fence = readSingleNumber(fields);
				yield (fence != NOT_A_NUMBER) ? new Answer.Stale(fence) : null;
			}
			case "F" -> {
				long fence = readSingleNumber(fields);
				yield (fence != NOT_A_NUMBER) ? new Answer.Free(fence) : null;
			}
			case "A" -> {
				long micros = readSingleNumber(fields);
				yield (micros != NOT_A_NUMBER) ? new Answer.Ahead(micros) : null;
			}
			case "Q" -> {
				long incarnation = readSingleNumber(fields);
				yield (incarnation != NOT_A_NUMBER) ? new Answer.Quarantined(incarnation) : null;
			}
			case "X" -> (fields.length == 1) ? new Answer.NotOwner() : null;
			case "L" -> readHeld(text);
			case "M" -> readSaved(fields);
			case "V" -> readVotingStatus(fields);
			case "E" -> (fields.length == 2 && isCode(fields[1]))
					? new Answer.Failed(ServerError.of(fields[1]).reason()) : null;
			default -> null;
		};
	}

	private static @Nullable Answer readTaken(String[] fields) {
		if (fields.length != 5) {
			return null;
		}
		long remaining = readNumber(fields[1]);
		long token = readNumber(fields[2]);
		long fence = readNumber(fields[3]);
		if (remaining == NOT_A_NUMBER || token == NOT_A_NUMBER || fence == NOT_A_NUMBER) {
			return null;
		}
		return new Answer.Taken(remaining, token, fence, fields[4]);
	}

	/**
	 * Reads names that are held. A line has name, holder, token and remaining time, then
	 * instance and token of each lease that waits; blanks and marks that would break a
	 * line are written as in a URL.
	 */
	private static @Nullable Answer readHeld(String text) {
		String[] lines = text.split("\n", -1);
		List<HeldName> names = new ArrayList<>();
		try {
			for (int i = 1; i < lines.length; i++) {
				String[] words = lines[i].split(" ", -1);
				List<Claim> queue = new ArrayList<>();
				for (int j = 4; j < words.length; j += 2) {
					queue.add(new Claim(unescape(words[j]), requireNumber(words[j + 1])));
				}
				names.add(new HeldName(unescape(words[0]), unescape(words[1]), requireNumber(words[2]),
						requireNumber(words[3]), List.copyOf(queue)));
			}
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return null;
		}
		String next = lines[0].substring(Math.min(2, lines[0].length()));
		return (!next.isEmpty() && next.chars().allMatch((mark) -> mark >= '0' && mark <= '9'))
				? new Answer.Held(List.copyOf(names), next) : null;
	}

	private static String unescape(String word) {
		return URLDecoder.decode(word.replace("+", "%2B"), StandardCharsets.UTF_8);
	}

	private static long requireNumber(String text) {
		long number = readNumber(text);
		if (number == NOT_A_NUMBER) {
			throw new IllegalArgumentException("Not a number");
		}
		return number;
	}

	private static @Nullable Answer readSaved(String[] fields) {
		if (fields.length != 5) {
			return null;
		}
		long token = readNumber(fields[1]);
		long revision = readNumber(fields[2]);
		long remaining = readNumber(fields[3]);
		if (token == NOT_A_NUMBER || revision == NOT_A_NUMBER || remaining == NOT_A_NUMBER) {
			return null;
		}
		return new Answer.Saved(new SavedText(token, revision, fields[4]), remaining);
	}

	private static @Nullable Answer readVotingStatus(String[] fields) {
		String[] last = fields[fields.length - 1].split(" ", -1);
		fields[fields.length - 1] = last[0];
		long[] numbers = Arrays.stream(fields).skip(1).mapToLong(BatchCodec::readNumber).toArray();
		if (numbers.length != 4 || last.length != 2
				|| Arrays.stream(numbers).anyMatch((number) -> number == NOT_A_NUMBER)) {
			return null;
		}
		return new Answer.VotingStatus(numbers[0], numbers[1], numbers[2], numbers[3], QuarantineCause.of(last[1]));
	}

	private static long readSingleNumber(String[] fields) {
		return (fields.length == 2) ? readNumber(fields[1]) : NOT_A_NUMBER;
	}

	private static long readNumber(String text) {
		if (text.isEmpty() || text.length() > MAX_DIGITS || !text.chars().allMatch((c) -> c >= '0' && c <= '9')) {
			return NOT_A_NUMBER;
		}
		if (text.length() > 1 && text.charAt(0) == '0') {
			return NOT_A_NUMBER;
		}
		long value = Long.parseLong(text);
		return (value < LIMIT) ? value : NOT_A_NUMBER;
	}

	private static boolean isCode(String text) {
		return !text.isEmpty() && text.chars().allMatch((c) -> c >= 'A' && c <= 'Z');
	}

}
