package io.quorumlock.benchmark.faults;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;

import io.quorumlock.benchmark.contestant.Contestant;

/** What a fault has done to one contestant. Times are milliseconds. */
record Outcome(Contestant contestant, List<Account> accounts, long longestGap, int probes) {

	static final List<String> COLUMNS = List.of("Library", "Lost updates", "Two holders at once [s]",
			"Holder warned after [s]", "Rival's delay [s]", "Longest time without new locks [s]", "New locks granted",
			"Rival committed after [s]");

	int lost() {
		return this.accounts.stream().mapToInt(Account::lost).sum();
	}

	/** What a holder would lose even if it stopped when it was told. */
	int lostUnwarned() {
		return this.accounts.stream().filter((account) -> !account.warned()).mapToInt(Account::lost).sum();
	}

	int deposits() {
		return this.accounts.stream().mapToInt(Account::deposits).sum();
	}

	List<String> cells() {
		boolean neverFree = this.accounts.stream().anyMatch((account) -> account.rivalDone().isEmpty());
		return List.of(this.contestant.title(), lost() + " of " + deposits(),
				spread((account) -> OptionalLong.of(account.overlap())), spread(Account::told),
				(neverFree ? "> " : "") + spread((account) -> OptionalLong.of(account.vacancy())),
				seconds(this.longestGap), Integer.toString(this.probes), spread(Account::rivalDone));
	}

	private String spread(Function<Account, OptionalLong> figure) {
		List<String> values = this.accounts.stream()
			.map(figure)
			.flatMapToLong(OptionalLong::stream)
			.sorted()
			.mapToObj(Outcome::seconds)
			.toList();
		if (values.isEmpty()) {
			return "never";
		}
		String last = values.get(values.size() - 1);
		return values.get(values.size() / 2)
				+ (values.get(0).equals(last) ? "" : " (" + values.get(0) + "–" + last + ")")
				+ ((values.size() < this.accounts.size()) ? ", for " + values.size() + " of " + this.accounts.size()
						: "");
	}

	/** Returns the median time until the rivals had their locks. */
	long medianVacancy() {
		return this.accounts.stream().mapToLong(Account::vacancy).sorted().toArray()[this.accounts.size() / 2];
	}

	static String seconds(long millis) {
		return String.format(Locale.ROOT, "%.1f", millis / 1e3);
	}

	record Account(int deposits, int lost, boolean warned, long overlap, long vacancy, OptionalLong told,
			OptionalLong rivalDone) {
	}

}
