package com.example.shop;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.test.util.ReflectionTestUtils;

/**
 * A lock ignores what a column does to a value that the request has written, but notices
 * a write of another holder that only looks like it. The tables come from a script, so
 * the mapping says nothing about their types.
 */
@Tag("slow")
class ColumnTypeTests {

	private static final List<Long> KEY = List.of(1L);

	private final SoftAssertions softly = new SoftAssertions();

	private Shop shop;

	@Test
	void h2() {
		check("jdbc:h2:mem:columns;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE", "timestamp", "decfloat", true);
	}

	@Test
	void postgres() {
		check(PostgresDatabase.create().url(), "timestamp", "numeric", true);
	}

	@Test
	@Installed("mariadbd")
	void mariaDb() {
		check(SharedDatabases.mariaDb(), "datetime", "decimal(30, 10)", false);
	}

	@Test
	@Installed("mysqld")
	void mySql() {
		check(SharedDatabases.mySql(), "datetime", "decimal(30, 10)", true);
	}

	private void check(String url, String timestamp, String anyNumber, boolean rounds) {
		try (Shop started = Shop.of(List.of(Reading.class), url, "spring.jpa.hibernate.ddl-auto=none")) {
			this.shop = started;
			started.jdbc()
				.batchUpdate("""
						create table reading (id bigint primary key, fine %1$s(6), coarse %1$s(0), taken %1$s(3),
						    clock time(6), amount %2$s, price decimal(10, 2), pieces integer, ratio double precision,
						    share decimal(10, 1), label varchar(10), code char(5), net decimal(10, 2), tax %2$s)
						""".formatted(timestamp, anyNumber),
						"create table reading_samples (reading_id bigint, samples %s(3))".formatted(timestamp));
			checkTimes(rounds);
			checkNumbers();
			checkAttribute("label", "a ", "a");
			checkAttribute("code", "a ", "b");
			checkCollection();
		}
		this.softly.assertAll();
	}

	private void checkTimes(boolean rounds) {
		checkAttribute("fine", time("00.5"), time("00"));
		checkAttribute("fine", time("00.123456789"), time("00.123"));
		checkAttribute("fine", time("00.000002400"), time("00.000003"));
		checkAttribute("fine", time("00.000002500"), time(rounds ? "00.000002" : "00.000003"));
		checkAttribute("clock", LocalTime.parse("10:00:00.1236"), LocalTime.parse("10:00:00.123"));
		checkAttribute("coarse", time("00.5"), time(rounds ? "00" : "01"));
		checkAttribute("coarse", time("00.4"), time("01"));
		checkAttribute("taken", Instant.parse("2030-01-01T10:00:00.123456789Z"),
				Instant.parse("2030-01-01T10:00:00.124Z"));
		checkAttribute("clock", LocalTime.parse("10:00:00.123456789"), LocalTime.parse("10:00:00"));
	}

	private void checkNumbers() {
		checkAttribute("amount", new BigDecimal("10.4"), BigDecimal.TEN);
		checkAttribute("price", new BigDecimal("10.404"), new BigDecimal("10.41"));
		checkAttribute("pieces", new BigDecimal("10.4"), new BigDecimal("11"));
		checkAttribute("ratio", 11.8881, 11.89);
		checkAttribute("share", 11.8881, 11.8);
		checkWrites((reading) -> reading.total = total("10.404", "10.4"),
				(reading) -> reading.total = total("10.40", "10"), (reading) -> reading.total.tax.doubleValue(), 10.0);
	}

	private void checkCollection() {
		checkWrites((reading) -> reading.samples.add(time("00.4001")), (reading) -> {
			reading.samples.clear();
			reading.samples.add(time("00"));
		}, (reading) -> Set.copyOf(reading.samples), Set.of(time("00")));
	}

	private void checkAttribute(String name, Object own, Object others) {
		checkWrites((reading) -> ReflectionTestUtils.setField(reading, name, own),
				(reading) -> ReflectionTestUtils.setField(reading, name, others), (reading) -> {
					Object value = ReflectionTestUtils.getField(reading, name);
					return (value instanceof String text && name.equals("code")) ? text.trim() : plain(value);
				}, plain(others));
	}

	/**
	 * Lets the request write and then take the lock, once alone, and once after a write
	 * of another holder.
	 */
	private void checkWrites(Consumer<Reading> own, Consumer<Reading> others, Function<Reading, Object> value,
			Object othersValue) {
		run(() -> {
			Reading reading = write(own);
			List<Object> before = state(reading);
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> this.softly.assertThat(state(reading)).isEqualTo(before));
		});
		run(() -> {
			Reading reading = write(own);
			this.shop.elsewhere(() -> write(others));
			this.shop.callLocked(Call.TRANSACTION, KEY,
					() -> this.softly.assertThat(value.apply(reading)).isEqualTo(othersValue));
		});
	}

	private void run(Runnable program) {
		this.shop.jdbc()
			.batchUpdate("delete from reading_samples", "delete from reading", "insert into reading (id) values (1)");
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(program));
		this.softly.assertThat(outcome.failure()).isNull();
		this.softly.assertThat(outcome.warnings()).isEmpty();
	}

	private Reading write(Consumer<Reading> change) {
		this.shop.call(Call.TRANSACTION, () -> change.accept(this.shop.entities().find(Reading.class, 1L)));
		return this.shop.entities().find(Reading.class, 1L);
	}

	/** A replaced embedded object is not equal to the former one. */
	private static List<Object> state(Reading reading) {
		return Arrays.asList(reading.fine, reading.coarse, reading.taken, reading.clock, reading.amount, reading.price,
				reading.pieces, reading.ratio, reading.share, reading.label, reading.code, reading.total,
				Set.copyOf(reading.samples));
	}

	private static Object plain(Object value) {
		return (value instanceof BigDecimal number) ? number.stripTrailingZeros() : value;
	}

	private static LocalDateTime time(String seconds) {
		return LocalDateTime.parse("2030-01-01T10:00:" + seconds);
	}

	private static Total total(String net, String tax) {
		Total total = new Total();
		total.net = new BigDecimal(net);
		total.tax = new BigDecimal(tax);
		return total;
	}

	@Entity(name = "Reading")
	static class Reading {

		@Id
		long id;

		LocalDateTime fine;

		LocalDateTime coarse;

		Instant taken;

		LocalTime clock;

		BigDecimal amount;

		BigDecimal price;

		BigDecimal pieces;

		Double ratio;

		Double share;

		String label;

		String code;

		@Embedded
		Total total;

		@ElementCollection
		Set<LocalDateTime> samples = new HashSet<>();

	}

	@Embeddable
	static class Total {

		BigDecimal net;

		BigDecimal tax;

	}

}
