package io.quorumlock.redis.script;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.HeldName;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/** Translates operations into the arguments of the script, and its reply into answers. */
public final class BatchCodec {

	/** How many arguments precede the operations. */
	private static final int SETTINGS = 5;

	/**
	 * How far the highest token of a released name must be behind the server's clock
	 * before the script removes the name. An instance whose clock lags by less than this
	 * still proposes tokens above those of all removed names.
	 */
	private static final String SWEPT_AFTER_MICROS = Long.toString(TimeUnit.MINUTES.toMicros(1));

	private static final int MAX_OPERATION_LENGTH = 7;

	/**
	 * The bound for all numbers. From here on, a double cannot distinguish a token from
	 * the next token.
	 */
	private static final long LIMIT = 1L << 53;

	private static final Answer GRANTED = new Answer.Granted();

	private static final Answer OK = new Answer.Ok();

	private final String skewMicros;

	private final boolean usesRollCall;

	private final String membersKey;

	/**
	 * Creates a codec for one node.
	 * @param membersKey the key under which the instances of the namespace register, or
	 * an empty string. The node is not flagged while one of them does not take part in
	 * the roll call
	 */
	public BatchCodec(RedisNodeSettings settings, String membersKey) {
		this.usesRollCall = settings.callsRoll();
		this.membersKey = membersKey;
		this.skewMicros = Long.toString(TimeUnit.MILLISECONDS.toMicros(settings.maxClockSkew().toMillis()));
	}

	/** Encodes a batch as the arguments of the script. */
	public String[] encode(long connection, String run, List<Operation> operations) {
		List<String> arguments = new ArrayList<>(SETTINGS + operations.size() * MAX_OPERATION_LENGTH);
		arguments.add(Long.toString(connection));
		arguments.add(this.skewMicros);
		arguments.add(SWEPT_AFTER_MICROS);
		arguments.add(run);
		arguments.add(this.usesRollCall ? "1" : "0");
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
					acquire.token() + acquire.block() - 1, acquire.enqueue() ? "1" : "0");
		}
		else if (operation instanceof Operation.CheckGrant check) {
			encode(check.asAcquire(), arguments);
		}
		else if (operation instanceof Operation.Regrant regrant) {
			String letter = switch (regrant.mode()) {
				case PLAIN -> "g";
				case STRICT -> "k";
				case QUEUED -> "j";
			};
			add(arguments, letter, regrant.session().reveal(), regrant.lease(), regrant.name(), regrant.token(),
					regrant.highestToken());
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
		else if (operation instanceof Operation.SaveValue save) {
			add(arguments, "s", save.session().reveal(), save.lease(), save.name(), save.key(), save.value().token(),
					save.value().revision(), save.value().value(), save.retentionMillis());
		}
		else if (operation instanceof Operation.ReadValue read) {
			add(arguments, "m", read.session().reveal(), read.lease(), read.name(), read.key());
		}
		else if (operation instanceof Operation.QueryValue query) {
			add(arguments, "t", query.name(), query.key());
		}
		else if (operation instanceof Operation.Announce announce) {
			add(arguments, "p", announce.channel(), announce.text());
		}
		else if (operation instanceof Operation.QueryStatus query) {
			add(arguments, "h", query.guardMillis(), query.heardMillis());
		}
		else if (operation instanceof Operation.Heartbeat heartbeat) {
			Operation.Report report = heartbeat.report();
			add(arguments, "b", heartbeat.status().guardMillis(), heartbeat.status().heardMillis(), heartbeat.id(),
					heartbeat.intent().name().toLowerCase(Locale.ROOT), heartbeat.givenUp(), report.view().name(),
					report.view().members(), report.enteredAt(), heartbeat.unflaggedMillis(), this.membersKey);
		}
		else if (operation instanceof SyncOperation sync) {
			arguments.addAll(SyncCodec.encode(sync));
		}
		else if (operation instanceof Declaration declaration) {
			arguments.addAll(DeclarationCodec.encode(declaration));
		}
	}

	private static void add(List<String> arguments, Object... values) {
		for (Object value : values) {
			arguments.add(value.toString());
		}
	}

	/**
	 * Decodes a reply strictly. Anything that the script would not answer to the
	 * operation counts as no answer, and so can never be mistaken for a grant.
	 */
	public BatchResult decode(List<Operation> operations, @Nullable Object reply) {
		if (!(reply instanceof List<?> values)) {
			return new Answer.Unanswered("reply is not a list");
		}
		if (values.size() != operations.size()) {
			return new Answer.Unanswered("reply does not have one answer for each operation");
		}
		Answer[] answers = new Answer[values.size()];
		for (int i = 0; i < values.size(); i++) {
			Answer answer = (values.get(i) instanceof String text) ? readAnswer(text) : null;
			if (answer == null || !isPossible(operations.get(i), answer)) {
				return new Answer.Unanswered("reply is malformed");
			}
			answers[i] = answer;
		}
		return new BatchResult.Answered(List.of(answers));
	}

	private boolean isPossible(Operation operation, Answer answer) {
		if (answer instanceof Answer.Failed) {
			return true;
		}
		if (operation instanceof Operation.Renew) {
			return answer instanceof Answer.Ok || answer instanceof Answer.Gone || answer instanceof Answer.Quarantined;
		}
		if (operation instanceof Operation.QueryStatus) {
			return answer instanceof Answer.VotingStatus;
		}
		if (operation instanceof Operation.Heartbeat) {
			return this.usesRollCall ? answer instanceof Answer.RollCallStatus : answer instanceof Answer.VotingStatus;
		}
		if (operation instanceof Operation.Acquire || operation instanceof Operation.CheckGrant) {
			return isVote(answer) || answer instanceof Answer.Ahead;
		}
		if (operation instanceof Operation.Regrant regrant) {
			return isVote(answer)
					&& (regrant.mode() == Operation.Regrant.Mode.STRICT || !(answer instanceof Answer.Stale));
		}
		if (operation instanceof Operation.QueryOwner) {
			return answer instanceof Answer.Taken || answer instanceof Answer.Free
					|| answer instanceof Answer.Quarantined;
		}
		if (operation instanceof Operation.ListHeld) {
			return answer instanceof Answer.Held;
		}
		if (operation instanceof Operation.QueryValue) {
			return answer instanceof Answer.Saved;
		}
		if (operation instanceof Operation.ReadValue) {
			return answer instanceof Answer.Saved || answer instanceof Answer.NotOwner;
		}
		if (operation instanceof SyncOperation sync) {
			return SyncCodec.isPossible(sync, answer);
		}
		if (operation instanceof Declaration) {
			return answer instanceof Answer.Rivals;
		}
		return answer instanceof Answer.Ok
				|| (operation instanceof Operation.SaveValue && answer instanceof Answer.NotOwner);
	}

	private static boolean isVote(Answer answer) {
		return answer instanceof Answer.Granted || answer instanceof Answer.Taken || answer instanceof Answer.Stale
				|| answer instanceof Answer.NoSession || answer instanceof Answer.Quarantined;
	}

	/**
	 * Parses one answer of the script, which is a letter followed by fields, separated by
	 * spaces. The last field of {@code T} (a holder) and of {@code M} (a saved value) may
	 * itself contain spaces.
	 */
	private static @Nullable Answer readAnswer(String text) {
		return switch (text) {
			case "+" -> GRANTED;
			case "O" -> OK;
			case "G" -> new Answer.Gone();
			case "N" -> new Answer.NoSession();
			case "X" -> new Answer.NotOwner();
			default -> readWithFields(text);
		};
	}

	private static @Nullable Answer readWithFields(String text) {
		String[] fields = text.split(" ", 5);
		try {
			return switch (text.startsWith("D\n") ? "D" : fields[0]) {
				case "D" -> DeclarationCodec.readRivals(text);
				case "S" -> (fields.length == 2) ? new Answer.Stale(number(fields[1])) : null;
				case "F" -> (fields.length == 2) ? new Answer.Free(number(fields[1])) : null;
				case "A" -> (fields.length == 2) ? new Answer.Ahead(number(fields[1])) : null;
				case "Q" -> (fields.length == 2) ? new Answer.Quarantined(number(fields[1])) : null;
				case "T" -> new Answer.Taken(number(fields[1]), number(fields[2]), number(fields[3]), fields[4]);
				case "Y" -> text.contains("\nT ") ? readYielded(text) : null;
				case "M" -> new Answer.Saved(new SavedValue(number(fields[1]), number(fields[2]), fields[4]),
						number(fields[3]));
				case "L" -> readHeld(text);
				case "V" -> readVotingStatus(text.split(" ", -1));
				case "R" -> readRollCallStatus(text.split(" ", -1));
				case "K" -> SyncCodec.readStatus(text);
				case "P" -> SyncCodec.readPage(text);
				case "E" -> (fields.length == 2 && fields[1].matches("[A-Z]+"))
						? new Answer.Failed(ServerError.of(fields[1]).reason()) : null;
				default -> null;
			};
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			// A field is malformed or missing
			return null;
		}
	}

	/** Reads a line with the successor, which is followed by a {@code T} answer. */
	private static @Nullable Answer readYielded(String text) {
		int end = text.indexOf("\nT ");
		return (readAnswer(text.substring(end + 1)) instanceof Answer.Taken taken)
				? taken.withSuccessor(text.substring("Y ".length(), end)) : null;
	}

	/**
	 * Parses a page of held names. Each line has the name, the holder, the token and the
	 * remaining time, followed by the instance and the token of each waiting lease.
	 * Spaces and line breaks within a field are percent-encoded.
	 */
	private static @Nullable Answer readHeld(String text) {
		String[] lines = text.split("\n", -1);
		List<HeldName> names = new ArrayList<>();
		for (int i = 1; i < lines.length; i++) {
			String[] words = lines[i].split(" ", -1);
			List<HolderOrWaiter> queue = new ArrayList<>();
			for (int j = 4; j < words.length; j += 2) {
				queue.add(new HolderOrWaiter(unescape(words[j]), number(words[j + 1])));
			}
			names.add(new HeldName(unescape(words[0]), unescape(words[1]), number(words[2]), number(words[3]),
					List.copyOf(queue)));
		}
		String next = lines[0].substring(Math.min(2, lines[0].length()));
		return next.matches("[0-9]+") ? new Answer.Held(List.copyOf(names), next) : null;
	}

	private static String unescape(String word) {
		return URLDecoder.decode(word.replace("+", "%2B"), StandardCharsets.UTF_8);
	}

	private static @Nullable Answer readVotingStatus(String[] fields) {
		return (fields.length == 6) ? votingStatus(fields) : null;
	}

	private static Answer.VotingStatus votingStatus(String[] fields) {
		return new Answer.VotingStatus(number(fields[1]), number(fields[2]), number(fields[3]), number(fields[4]),
				QuarantineCause.of(fields[5]));
	}

	/**
	 * Parses the answer to a heartbeat, which has the status and then the other
	 * components of {@link Answer.RollCallStatus} in their order.
	 */
	private static @Nullable Answer readRollCallStatus(String[] fields) {
		if (fields.length != 14 || number(fields[12]) > 1) {
			return null;
		}
		return new Answer.RollCallStatus(votingStatus(fields), offer(fields[6]),
				new MembershipView(number(fields[7]), count(fields[8])), count(fields[9]), number(fields[10]),
				number(fields[11]), new Answer.FlagProgress(number(fields[12]) == 1, number(fields[13])));
	}

	/** Parses an offer. In the script's reply, "roll" stands for the membership view. */
	private static Answer.Offer offer(String text) {
		return switch (text) {
			case "none" -> Answer.Offer.NONE;
			case "wait" -> Answer.Offer.WAIT;
			case "give_up" -> Answer.Offer.GIVE_UP;
			case "roll" -> Answer.Offer.VIEW;
			case "good_roll" -> Answer.Offer.GOOD_VIEW;
			default -> throw new IllegalArgumentException("Not an offer");
		};
	}

	private static int count(String text) {
		return Integer.parseInt(Long.toString(number(text)));
	}

	/**
	 * Parses a number in its canonical spelling: no sign, no leading zeros, and only
	 * ASCII digits.
	 */
	static long number(String text) {
		long value = Long.parseLong(text);
		if (value < 0 || value >= LIMIT || !Long.toString(value).equals(text)) {
			throw new IllegalArgumentException("Not a number");
		}
		return value;
	}

}
