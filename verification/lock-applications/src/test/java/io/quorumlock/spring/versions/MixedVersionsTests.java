package io.quorumlock.spring.versions;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.job.Jobs;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.versions.Store.Product;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances of a release and of this version side by side, as during a rolling update: on
 * each store they share a lock, a role and the runs of a job. {@code -Dminutes} says how
 * long they are updated again and again.
 */
@RealTime
@OpenEnded
@Installed({ "mariadbd", "mysqld", "mongod", "etcd" })
class MixedVersionsTests {

	private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("minutes", 0));

	/** Longer than the two seconds before which no quarantine ends early. */
	private static final Duration TIME_FOR_AN_EARLY_END = Duration.ofSeconds(3);

	private static final Map<String, CounterInstance> releases = new HashMap<>();

	private static final Map<Product, Store> stores = new EnumMap<>(Product.class);

	private static Ledger ledger;

	private static CounterInstance present;

	private CounterInstance released;

	private String name;

	private List<String> properties;

	@BeforeAll
	static void startPresent(@TempDir Path folder) throws IOException {
		ledger = new Ledger(folder);
		present = ledger.present();
	}

	@AfterAll
	static void stopAll() {
		present.close();
		releases.values().forEach(CounterInstance::close);
		stores.values().forEach(Store::close);
	}

	static List<Arguments> pairs() {
		return pairsOf("0.2", "0.3", "0.4", "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3");
	}

	static List<Arguments> pairsWithItems() {
		return pairsOf("0.3", "0.4", "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3");
	}

	static List<Arguments> pairsWithReaders() {
		return pairsOf("0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3");
	}

	static List<Arguments> pairsWithMailboxAndJobsInCode() {
		return pairsOf("1.0-rc2", "1.0-rc3");
	}

	private static List<Arguments> pairsOf(String... versions) {
		return Stream.of(versions)
			.flatMap((release) -> Stream.of(Product.values())
				.filter((product) -> product.worksWith(release))
				.map((product) -> Arguments.of(release, product)))
			.toList();
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.1", "0.2", "0.3", "0.4", "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3" })
	void releasedCanLoadNoClassOfThePresentLibrary(String release) throws Exception {
		Stream<Path> sources = Stream.of(jvmOf(release).ask("code-sources").split(" "))
			.map((url) -> Path.of(URI.create(url.replaceAll("^jar:|!?/" + CounterApplication.PACKAGE + "$", ""))));
		assertThat(sources).containsOnly(ReleasedJars.jar(release).toRealPath(),
				ReleasedJars.location(CounterApplication.class), ReleasedJars.location(Unhurried.class),
				ReleasedJars.location(Await.class));
	}

	@ParameterizedTest
	@MethodSource("pairs")
	void presentJoinsReleased(String release, Product product) throws Exception {
		use(release, product, "present_joins");
		start(this.released);
		ledger.add(this.released);
		start(present);
		ledger.add(present);
		updateAndBack();
		check();
	}

	@ParameterizedTest
	@MethodSource("pairs")
	void releasedJoinsPresent(String release, Product product) throws Exception {
		use(release, product, "released_joins");
		useReleasedEarlier();
		start(present);
		ledger.add(present);
		start(this.released);
		ledger.add(this.released);
		updateAndBack();
		check();
	}

	@ParameterizedTest
	@MethodSource("pairs")
	void releasedWasIdleUntilThen(String release, Product product) throws Exception {
		use(release, product, "released_idle");
		start(this.released);
		start(present);
		ledger.add(present);
		ledger.add(this.released);
		ledger.add(this.released, present);
		check();
	}

	@ParameterizedTest
	@MethodSource("pairsWithItems")
	void releasedAndPresentShareItemsPausesHistoryAndPermits(String release, Product product) throws Exception {
		for (boolean releasedFirst : List.of(true, false)) {
			use(release, product, releasedFirst ? "update" : "downgrade");
			this.properties.add(Catalog.ARGUMENT);
			start(this.released);
			start(present);
			if (releasedFirst) {
				assertSecondSeesWhatFirstDid(this.released, present);
			}
			else {
				assertSecondSeesWhatFirstDid(present, this.released);
			}
			this.released.run("stop");
			present.run("stop");
		}
	}

	private static void assertSecondSeesWhatFirstDid(CounterInstance first, CounterInstance second) {
		first.run("catalog refresh 2 apple pear");
		second.run("catalog refresh 1 apple pear plum");
		assertThat(first.ask("catalog work")).isEqualTo("[apple, pear]");
		assertThat(second.ask("catalog work")).isEqualTo("[plum]");

		first.run("catalog export");
		assertThat(second.ask("catalog last-export")).isEqualTo("FAILED on " + id(first) + " with " + Catalog.ERROR);

		first.run("catalog pause");
		assertThat(second.ask("catalog paused-by")).isEqualTo(id(first));
		second.run("catalog tick");
		assertThat(second.ask("catalog work")).as("while it is paused").isEqualTo("[plum]");
		second.run("catalog resume");
		assertThat(first.ask("catalog paused-by")).isEqualTo("nobody");

		// Either instance may run the job now, but only one of them
		first.run("catalog tick");
		second.run("catalog tick");
		first.run("catalog await-invoices");
		assertThat(first.ask("catalog work") + second.ask("catalog work")).containsOnlyOnce("invoices");

		assertThat(first.ask("catalog permit")).isEqualTo("granted");
		assertThat(second.ask("catalog permit")).isEqualTo("granted");
		assertThat(first.ask("catalog permit")).isEqualTo("refused");
		assertThat(second.ask("catalog permit")).isEqualTo("refused");
	}

	@ParameterizedTest
	@CsvSource({ "0.4, REDIS", "0.4, POSTGRESQL", "0.4, MONGODB", "0.4, ETCD", "0.5, REDIS", "0.5, POSTGRESQL",
			"0.5, MONGODB", "0.5, ETCD", "1.0-rc1, REDIS", "1.0-rc1, POSTGRESQL", "1.0-rc1, MONGODB", "1.0-rc1, ETCD",
			"1.0-rc2, REDIS", "1.0-rc2, POSTGRESQL", "1.0-rc2, MONGODB", "1.0-rc2, ETCD", "1.0-rc3, REDIS",
			"1.0-rc3, POSTGRESQL", "1.0-rc3, MONGODB", "1.0-rc3, ETCD", "1.0-rc3, PORTABLE" })
	void releasedRepeatsOnlyTheStepThatFailedBeforeTheRollback(String release, Product product) throws Exception {
		use(release, product, "steps");
		useReleasedEarlier();
		this.properties.add(Shipping.ARGUMENT);
		start(present);
		present.run("shipping fail");
		start(this.released);
		assertThat(this.released.ask("shipping progress")).isEqualTo(Shipping.FAILED_ROUND);
		present.run("stop");
		this.released.run("shipping repeat");
		assertThat(this.released.ask("shipping work")).isEqualTo("[send piano]");
		this.released.run("stop");
	}

	@ParameterizedTest
	@MethodSource("pairsWithReaders")
	void releasedAndPresentShareAReadWriteLock(String release, Product product) throws Exception {
		use(release, product, "archive");
		this.properties.add(Archive.ARGUMENT);
		start(this.released);
		start(present);
		assertReadersShareAndWriterExcludes(this.released, present, "letters");
		assertReadersShareAndWriterExcludes(present, this.released, "parcels");
		this.released.run("stop");
		present.run("stop");
	}

	private static void assertReadersShareAndWriterExcludes(CounterInstance first, CounterInstance second,
			String lock) {
		first.run("archive take SHARED " + lock);
		second.run("archive take SHARED " + lock);
		second.run("archive release");
		assertThat(second.ask("archive try EXCLUSIVE " + lock)).as("a writer beside a reader").isEqualTo("refused");
		first.run("archive release");
		second.run("archive take EXCLUSIVE " + lock);
		assertThat(first.ask("archive try SHARED " + lock)).as("a reader beside a writer").isEqualTo("refused");
		second.run("archive release");
	}

	/**
	 * The restart guard is an hour, so only a roll call that both versions answer can end
	 * the quarantine in time.
	 */
	@ParameterizedTest
	@CsvSource({ "0.5, REDIS", "0.5, POSTGRESQL", "1.0-rc1, REDIS", "1.0-rc1, POSTGRESQL", "1.0-rc2, REDIS",
			"1.0-rc2, POSTGRESQL", "1.0-rc3, REDIS", "1.0-rc3, POSTGRESQL" })
	void releasedAndPresentAnswerTheSameRollCall(String release, Product product) throws Exception {
		CounterInstance former = jvmOf(release);
		try (Store store = Store.startFlaggable(product)) {
			this.properties = store.arguments(Vault.ARGUMENT, "--lock.leader.retry-interval=100ms");
			for (CounterInstance version : List.of(former, present)) {
				start(version);
				version.run("vault await-known");
			}
			long token = Long.parseLong(former.ask("vault acquire"));
			Await.sparinglyUntil("both have the view", () -> StoredState.view(store),
					new StoredState.View(2, 2)::equals);
			store.loseData();
			Await.sparinglyUntil("the roll call has ended the quarantine", () -> present.ask("try"),
					CounterApplication.DONE::equals);
			former.run("vault ensure-held");
			assertThat(present.ask("vault try")).as("a second holder").isEqualTo("refused");
			former.run("vault release");
			assertThat(Long.parseLong(present.ask("vault acquire"))).isGreaterThan(token);
			present.run("vault release");
			present.run("stop");
			former.run("stop");
		}
	}

	/** The restart guard is an hour, so a quarantine would outlast the test. */
	@ParameterizedTest
	@CsvSource({ "0.4, REDIS", "0.4, POSTGRESQL", "0.5, REDIS", "0.5, POSTGRESQL", "1.0-rc1, REDIS",
			"1.0-rc1, POSTGRESQL", "1.0-rc2, REDIS", "1.0-rc2, POSTGRESQL", "1.0-rc3, REDIS", "1.0-rc3, POSTGRESQL" })
	void updateOfAFlaggedStoreCausesNoQuarantine(String release, Product product) throws Exception {
		CounterInstance former = jvmOf(release);
		try (Store store = Store.startFlaggable(product)) {
			this.properties = store.arguments(Vault.ARGUMENT, "--lock.leader.retry-interval=100ms");
			start(former);
			former.run("vault await-known");
			long token = Long.parseLong(former.ask("vault acquire"));
			start(present);
			present.run("take");
			assertThat(present.ask("vault try")).as("a second holder").isEqualTo("refused");
			assertThat(former.ask("vault health")).isEqualTo(Vault.VOTING);
			former.run("vault release");
			former.run("stop");
			present.run("vault await-known");
			assertThat(Long.parseLong(present.ask("vault acquire"))).isGreaterThan(token);
			present.run("vault release");
			present.run("stop");
		}
	}

	/** The present instance is known only after the lists of the release have run out. */
	@ParameterizedTest
	@CsvSource({ "0.4, REDIS", "0.4, POSTGRESQL" })
	@Tag("slow")
	void releaseEndsNoQuarantineEarlyBesideAKnownInstance(String release, Product product) throws Exception {
		CounterInstance former = jvmOf(release);
		try (Store store = Store.startFlaggable(product)) {
			this.properties = store.arguments(Vault.ARGUMENT, "--lock.leader.retry-interval=100ms");
			for (CounterInstance version : List.of(former, present)) {
				start(version);
				version.run("vault await-known");
			}
			present.ask("vault acquire");
			present.pauseDuring(() -> {
				store.loseData();
				assertQuarantineLasts(former);
			});
			assertQuarantineLasts(present);
			present.run("vault ensure-held");
			present.run("vault release");
			present.run("stop");
			former.run("stop");
		}
	}

	private static void assertQuarantineLasts(CounterInstance version) {
		Await.sparinglyUntil("the quarantine is known", () -> version.ask("vault health").contains("roll"));
		long begin = System.nanoTime();
		Await.sparinglyUntil("an early end would have come", () -> {
			assertThat(version.ask("vault health")).isNotEqualTo(Vault.VOTING);
			return System.nanoTime() - begin > TIME_FOR_AN_EARLY_END.toNanos();
		});
	}

	@ParameterizedTest
	@CsvSource({ "0.2, POSTGRESQL", "0.3, POSTGRESQL", "0.2, REDIS", "0.3, REDIS", "0.4, REDIS", "0.5, REDIS",
			"1.0-rc1, REDIS", "1.0-rc2, REDIS", "1.0-rc3, REDIS" })
	void arrayIsOneKeyAndStillExcludesReleased(String release, Product product) throws Exception {
		use(release, product, "arrays");
		this.properties.add(Documents.ARGUMENT);
		List<String> keys = List.of(digest(0), "chars secret");
		useReleasedEarlier();
		start(present);
		List<Long> tokens = keys.stream().map((key) -> open(present, "try", key)).toList();
		// The released version starts while the locks are held, as in a rollback
		start(this.released);
		keys.forEach((key) -> assertThat(this.released.ask("documents try " + key)).isEqualTo(Documents.REFUSED));
		for (int i = 1; i <= 50; i++) {
			open(present, "try", digest(i));
		}
		present.run("documents close");
		for (int i = 0; i < keys.size(); i++) {
			long token = open(this.released, "wait", keys.get(i));
			assertThat(present.ask("documents try " + keys.get(i))).isEqualTo(Documents.REFUSED);
			this.released.run("documents close");
			assertThat(token).isGreaterThan(tokens.get(i)).isLessThan(open(present, "wait", keys.get(i)));
			present.run("documents close");
		}
		this.released.run("stop");
		present.run("stop");
	}

	private static long open(CounterInstance version, String how, String key) {
		String answer = version.ask("documents " + how + " " + key);
		assertThat(answer).as(key).containsOnlyDigits();
		return Long.parseLong(answer);
	}

	private static String digest(int document) throws NoSuchAlgorithmException {
		byte[] digest = MessageDigest.getInstance("SHA-256").digest(new byte[] { (byte) document });
		return "bytes " + HexFormat.of().formatHex(digest);
	}

	/** Version 1.0-rc1 does not read the mailbox, and shares its table with it. */
	@ParameterizedTest
	@EnumSource(mode = Mode.EXCLUDE, names = "PORTABLE")
	void commandForAReleasedLeaderArrivesOrIsRefused(Product product) throws Exception {
		use("1.0-rc1", product, "command");
		start(this.released);
		ledger.add(this.released);
		this.released.run("lead");
		start(present);
		ledger.add(present);
		assertThat(present.ask("step-down")).isEqualTo(product.hasMessages() ? "FORWARDED" : "NO_LEADER");
		ledger.add(this.released, present);
		(product.hasMessages() ? present : this.released).run("lead");
		check();
	}

	@ParameterizedTest
	@MethodSource("pairsWithMailboxAndJobsInCode")
	void commandReachesTheLeaderOfTheOtherVersion(String release, Product product) throws Exception {
		for (boolean releasedLeads : List.of(true, false)) {
			use(release, product, releasedLeads ? "to_released" : "to_present");
			CounterInstance leader = releasedLeads ? this.released : present;
			CounterInstance follower = releasedLeads ? present : this.released;
			start(leader);
			ledger.add(leader);
			leader.run("lead");
			start(follower);
			ledger.add(follower);
			assertThat(follower.ask("step-down")).isEqualTo("FORWARDED");
			follower.run("lead");
			ledger.add(leader, follower);
			check();
		}
	}

	@ParameterizedTest
	@MethodSource("pairsWithMailboxAndJobsInCode")
	void releasedAndPresentShareJobsThatAreScheduledInCode(String release, Product product) throws Exception {
		use(release, product, "billing");
		start(this.released);
		start(present);
		this.released.run("billing run-and-pause north");
		present.run("billing run-and-pause south");
		assertThat(present.ask("billing status north")).isEqualTo("run by released, paused by released");
		assertThat(this.released.ask("billing status south")).isEqualTo("run by present, paused by present");
		this.released.run("stop");
		present.run("stop");
	}

	/** Version 0.1 keeps its locks elsewhere, so the nodes must not be shared with it. */
	@Test
	void version01AndPresentRefuseEachOther() throws Exception {
		use("0.1", Product.REDIS, "former");
		CounterInstance former = this.released;
		start(former);
		ledger.add(former);
		start(present);
		present.awaitRefusal(
				"not used until instance released is gone: instance released keeps the same locks in format 0.1");
		former.run("stop");
		ledger.add(present);
		start(former);
		former
			.awaitRefusal("not used until instance present is gone: instance present keeps the same locks in format 2");
		former.run("stop");
		present.run("stop");
	}

	@Test
	void pauseNamesTheReleasedInstanceWhichDoesNotKnowIt() throws Exception {
		use("0.2", Product.REDIS, "pause");
		start(this.released);
		try (ConfigurableApplicationContext own = CounterApplication.start(this.properties.toArray(String[]::new))) {
			assertThat(own.getBean(Jobs.class).pause("runHourly", null))
				.contains("Instances of version 0.2 know no pause, and still run the job: released");
		}
		this.released.run("stop");
	}

	private static CounterInstance jvmOf(String release) throws IOException, InterruptedException {
		if (!releases.containsKey(release)) {
			releases.put(release, ledger.released(release));
		}
		return releases.get(release);
	}

	/** Begins with nothing stored. */
	private void use(String release, Product product, String test) throws IOException, InterruptedException {
		this.released = jvmOf(release);
		this.name = release + " on " + product + ", " + test;
		// It is also a table prefix, which may have neither dots nor hyphens
		String namespace = test + release.replaceAll("[.-]", "_");
		this.properties = stores.computeIfAbsent(product, (each) -> Store.start(each, 3))
			.arguments("--lock.namespace=" + namespace, product.separate(namespace), "--lock.retry.max-interval=20ms",
					"--lock.leader.retry-interval=100ms");
		ledger.reset();
	}

	/**
	 * Leaves the store as after an update, so that the rollback comes within a day. A new
	 * store would be flagged, which {@code RecoveryTests} covers.
	 */
	private void useReleasedEarlier() {
		start(this.released);
		this.released.run("take");
		this.released.run("stop");
	}

	private void start(CounterInstance version) {
		version.run("start " + String.join(" ", this.properties) + " --lock.instance-id=" + id(version));
	}

	private static String id(CounterInstance version) {
		return (version == present) ? "present" : "released";
	}

	private void updateAndBack() {
		long begin = System.nanoTime();
		do {
			ledger.add(this.released, present);
			restart(this.released, present);
			ledger.add(this.released, present);
			restart(present, this.released);
		}
		while (System.nanoTime() - begin < LENGTH.dividedBy(2L * pairs().size()).toNanos());
	}

	private void restart(CounterInstance version, CounterInstance other) {
		ledger.addWhile(() -> version.run("stop"), other);
		other.run("lead");
		ledger.addWhile(() -> start(version), other);
	}

	private void check() throws IOException {
		this.released.run("stop");
		present.run("stop");
		ledger.check(this.name);
	}

}
