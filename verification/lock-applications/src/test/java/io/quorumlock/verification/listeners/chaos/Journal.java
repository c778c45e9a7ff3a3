package io.quorumlock.verification.listeners.chaos;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the instances have reported. Each report has a kind and a term, and those about a
 * message go on with its broker and its number.
 */
final class Journal {

	static final String GRANTED = "granted";

	/** The term has ended without an orderly hand-over. */
	static final String LOST = "lost";

	static final String HOLDING = "holding";

	static final String INTERRUPTED = "interrupted";

	static final String HANDLED = "handled";

	/** A recoverer has got the message. The report has no real term. */
	static final String GIVEN_UP = "given-up";

	/** A quorum queue has counted an earlier delivery of the message. */
	static final String REDELIVERED = "redelivered";

	private final NavigableMap<Long, Grant> leaders = new TreeMap<>();

	private final Set<Long> lostTerms = new HashSet<>();

	private final List<Call> held = new ArrayList<>();

	private final List<Call> interrupted = new ArrayList<>();

	private final List<Call> givenUp = new ArrayList<>();

	private final List<Call> redelivered = new ArrayList<>();

	private final List<Handling> handlings = new ArrayList<>();

	private final Map<Broker, BitSet> handled = new EnumMap<>(Broker.class);

	/** Records a line of an instance, and returns whether it was a report. */
	synchronized boolean add(String instance, String line) {
		String[] words = line.split(" ", -1);
		switch (words[0]) {
			case GRANTED -> this.leaders.put(Long.parseLong(words[1]), new Grant(instance, Long.parseLong(words[2])));
			case LOST -> this.lostTerms.add(Long.parseLong(words[1]));
			case HOLDING -> this.held.add(call(words));
			case INTERRUPTED -> this.interrupted.add(call(words));
			case REDELIVERED -> this.redelivered.add(call(words));
			case GIVEN_UP -> {
				Call call = call(words);
				this.givenUp.add(call);
				numbersHandled(call.broker()).set(call.number());
			}
			case HANDLED -> add(new Handling(Broker.valueOf(words[2]), Integer.parseInt(words[3]), instance,
					Long.parseLong(words[1]), Long.parseLong(words[4]), Long.parseLong(words[5])));
			default -> {
				return false;
			}
		}
		return true;
	}

	private static Call call(String[] words) {
		return new Call(Long.parseLong(words[1]), Broker.valueOf(words[2]), Integer.parseInt(words[3]));
	}

	private void add(Handling handling) {
		this.handlings.add(handling);
		numbersHandled(handling.broker()).set(handling.number());
	}

	private BitSet numbersHandled(Broker broker) {
		return this.handled.computeIfAbsent(broker, (key) -> new BitSet());
	}

	/** Returns the highest term that was granted, or 0 if there is none yet. */
	synchronized long latestTerm() {
		return this.leaders.isEmpty() ? 0 : this.leaders.lastKey();
	}

	synchronized String leaderOf(long term) {
		return this.leaders.containsKey(term) ? this.leaders.get(term).instance() : "nobody";
	}

	synchronized Set<Long> lostTerms() {
		return new HashSet<>(this.lostTerms);
	}

	synchronized List<Call> interrupted() {
		return List.copyOf(this.interrupted);
	}

	synchronized List<Call> givenUp() {
		return List.copyOf(this.givenUp);
	}

	synchronized List<Call> redelivered() {
		return List.copyOf(this.redelivered);
	}

	synchronized boolean wasHeld(long term, Broker broker, int number) {
		return this.held.contains(new Call(term, broker, number));
	}

	synchronized boolean wasHandled(Broker broker, int number) {
		return numbersHandled(broker).get(number);
	}

	/**
	 * Returns the messages from 1 to the given one that nobody has handled or given up.
	 */
	synchronized BitSet missing(Broker broker, int last) {
		BitSet missing = new BitSet();
		missing.set(1, last + 1);
		missing.andNot(numbersHandled(broker));
		return missing;
	}

	synchronized List<Handling> handlings(Broker broker) {
		return this.handlings.stream().filter((handling) -> handling.broker() == broker).toList();
	}

	/** Returns the handlings of each message that was handled more than once. */
	List<List<Handling>> repeated(Broker broker) {
		return handlings(broker).stream()
			.collect(Collectors.groupingBy(Handling::number))
			.values()
			.stream()
			.filter((ofMessage) -> ofMessage.size() > 1)
			.toList();
	}

	/**
	 * Returns the pairs of handlings, up to the given message, that two instances had
	 * under way at the same time. The listeners share a role, so their brokers do not
	 * matter.
	 */
	synchronized List<List<Handling>> simultaneous(int last) {
		List<Handling> candidates = this.handlings.stream().filter((handling) -> handling.number() <= last).toList();
		List<List<Handling>> pairs = new ArrayList<>();
		for (int i = 0; i < candidates.size(); i++) {
			Handling one = candidates.get(i);
			for (Handling other : candidates.subList(0, i)) {
				if (one.overlaps(other) && !one.instance().equals(other.instance())) {
					pairs.add(List.of(other, one));
				}
			}
		}
		return pairs;
	}

	/**
	 * Returns the handlings that ended after the next term had begun. They show a
	 * premature hand-over even if the next leader is slow to start its containers.
	 */
	synchronized List<Handling> overtaken() {
		return this.handlings.stream().filter((handling) -> {
			Map.Entry<Long, Grant> next = this.leaders.higherEntry(handling.term());
			return next != null && handling.endedAt() - next.getValue().at() > 0;
		}).toList();
	}

	private record Grant(String instance, long at) {
	}

	/** A call of a listener that has not done its work yet. */
	record Call(long term, Broker broker, int number) {
	}

}
