package io.quorumlock.verification.jpa;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.verification.jpa.RareMappings.Airport;
import io.quorumlock.verification.jpa.RareMappings.Bag;
import io.quorumlock.verification.jpa.RareMappings.Flight;
import io.quorumlock.verification.jpa.RareMappings.Meal;
import io.quorumlock.verification.jpa.RareMappings.Seat;
import io.quorumlock.verification.jpa.RareMappings.Ticket;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the refresh understands the {@link RareMappings}. */
@Tag("gate")
class RareMappingsTests extends OpenView {

	@BeforeEach
	void insertFlight() {
		Stream
			.of("bag", "ticket_airport", "ticket_extras", "ticket", "flight_meal", "meal", "seat", "flight_fees",
					"flight_codes", "flight_crew", "flight_waypoints", "diversion", "flight_details", "flight", "gate",
					"airport")
			.forEach((table) -> change("delete from " + table));
		change("insert into airport (id, code) values (1, 'A'), (2, 'B')",
				"insert into gate (terminal, door, queue) values (1, 1, 0), (1, 2, 7)",
				"insert into flight (id, creator, origin, gate_terminal, gate_door, subject_type, subject_id, miles, "
						+ "destination_id) values (1, 'ann', 'A', 1, 1, 'airport', 1, 10, 1)",
				"insert into flight_crew (flight_id, place, crew) values (1, 1, 'ann')",
				"insert into flight_codes (flight_id, codes) values (1, 'b')",
				"insert into flight_fees (flight_id, airport_id, fees) values (1, 1, 5)",
				"insert into seat (id, deck, flight_id) values (1, 1, 1), (2, 2, 1), (3, 1, null)",
				"insert into meal (id, deleted) values (1, false)",
				"insert into flight_meal (flight_id, meals_id) values (1, 1)");
	}

	static Stream<Arguments> changes() {
		return Stream.of(row("insert into flight_details (id, remark) values (1, 'late')", (it) -> it.remark, "late"),
				row("update flight set creator = 'bob'", (it) -> it.creator, "bob"),
				row("update seat set flight_id = 1", (it) -> it.seatCount, "3"),
				row("update flight set origin = 'B'", (it) -> it.origin.code(), "B"),
				row("insert into diversion (id, diversion_id) values (1, 2)",
						(it) -> (it.diversion != null) ? it.diversion.code() : null, "B"),
				row("update flight set gate_door = 2", (it) -> it.gate.queue(), "7"),
				row("update gate set queue = 3", (it) -> it.gate.queue(), "3"),
				row("update flight set subject_type = 'seat'", (it) -> Hibernate.getClass(it.subject).getSimpleName(),
						"Seat"),
				row("update flight set miles = 20, destination_id = 2",
						(it) -> it.route.miles + it.route.destination.code() + it.route.waypoints, "20B[]"),
				row("insert into flight_waypoints (flight_id, waypoints) values (1, 'x')",
						(it) -> it.route.miles + it.route.destination.code() + it.route.waypoints, "10A[x]"),
				row("update flight_crew set place = 2", (it) -> it.crew, "[null, ann]"),
				row("insert into flight_codes (flight_id, codes) values (1, 'a')", (it) -> it.codes, "[a, b]"),
				row("update flight_fees set airport_id = 2",
						(it) -> it.fees.keySet().stream().map(Airport::code).toList(), "[B]"),
				row("insert into flight_meal (flight_id, meals_id) values (1, 1)", (it) -> it.meals.size(), "2"),
				row("update meal set deleted = true", (it) -> it.meals.size(), "0"));
	}

	private static Arguments row(String statement, Function<Flight, Object> read, String expected) {
		return Arguments.of(statement, read, expected);
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("changes")
	void onlyTheChangeOfAnotherHolderIsTakenOver(String statement, Function<Flight, Object> read, String expected) {
		Flight flight = flight();
		String before = String.valueOf(read.apply(flight));
		List<Object> objects = List.of(flight.route, flight.crew, flight.codes, flight.fees, flight.meals);
		this.service.locked(() -> assertThat(String.valueOf(read.apply(flight))).isEqualTo(before));
		assertThat(List.of(flight.route, flight.crew, flight.codes, flight.fees, flight.meals))
			.usingElementComparator((first, second) -> (first == second) ? 0 : 1)
			.isEqualTo(objects);
		change(statement);
		assertThat(statementsOf(
				() -> this.service.locked(() -> assertThat(String.valueOf(read.apply(flight))).isEqualTo(expected))))
			.allMatch((sql) -> sql.startsWith("select"));
	}

	@Test
	void collectionIsRefreshedUnderTheFilterThatItWasLoadedWith() {
		this.entities.unwrap(Session.class).enableFilter("decks").setParameterList("decks", List.of(1));
		assertThat(flight().seats).hasSize(1);
		this.service.locked(() -> assertThat(flight().seats).hasSize(1));
		change("update seat set flight_id = 1");
		this.service.locked(() -> assertThat(flight().seats).extracting((seat) -> seat.id).containsOnly(1, 3));
	}

	@Test
	void collectionIsReportedIfItHasChangedAndItsFilterHasToo() {
		this.entities.unwrap(Session.class).enableFilter("decks").setParameterList("decks", List.of(1));
		assertThat(flight().seats).hasSize(1);
		this.entities.unwrap(Session.class).disableFilter("decks");
		this.service.locked(this::nothing);
		assertThat(this.warnings.messages()).isEmpty();
		change("update seat set flight_id = 1");
		this.service.locked(() -> assertThat(flight().seats).hasSize(1));
		assertWarned("locked", "its filters are no longer the same");
	}

	@Test
	void secondMappingOfAForeignKeyDoesNotShowWhatTheSessionHasWritten() {
		Seat seat = this.entities.find(Seat.class, 3);
		asCaller(true, () -> flight().seats.add(seat));
		this.service.locked(() -> assertThat(seat.flightId).isNull());
	}

	@Test
	void attributeThatIsNotUpdatableKeepsWhatTheSessionHasPutIntoIt() {
		asCaller(true, () -> {
			flight().creator = null;
			flight().remark = "late";
		});
		this.service.locked(() -> assertThat(flight().creator).isNull());
	}

	@Test
	void columnThatHibernateNeverWritesIsRefreshedInAnEntityThatWasJustSaved() {
		Seat seat = new Seat();
		seat.id = 4;
		asCaller(true, () -> this.entities.persist(seat));
		change("update seat set flight_id = 1 where id = 4");
		this.service.locked(() -> assertThat(seat.flightId).isOne());
	}

	@Test
	void entityWhoseColumnsCannotBeSelectedIsRefreshedFromACopy() {
		change("insert into ticket (id, cents, issuer_id) values (1, 10, 1)");
		Ticket ticket = this.entities.find(Ticket.class, 1);
		Stream.of(ticket.stops, ticket.extras).forEach(Hibernate::initialize);
		this.service.locked(() -> ticket.fare.cents++);
		change("update ticket set cents = cents + 5, issuer_id = 2",
				"insert into ticket_airport (ticket_id, stops_id) values (1, 2)",
				"insert into ticket_extras (ticket_id, cents) values (1, 3)");
		this.service.locked(() -> ticket.fare.cents += ticket.extras.get(0).cents);
		assertThat(column("select cents from ticket")).containsExactly("19");
		assertThat(ticket.fare.ticket).isSameAs(ticket).isSameAs(ticket.extras.get(0).ticket);
		assertThat(ticket.stops).containsExactly(this.entities.find(Airport.class, 2)).containsExactly(ticket.issuer);
	}

	@Test
	void referenceToAGenericIdCostsNoFurtherStatement() {
		change("insert into bag (id, container_id) values (1, null), (2, null)");
		List<Bag> bags = this.entities.createQuery("from bag order by id", Bag.class).getResultList();
		this.service.locked(this::nothing);
		change("update bag set container_id = 2 where id = 1");
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).hasSize(1);
		assertThat(bags.get(0).container).isSameAs(bags.get(1));
	}

	@Test
	void statelessSessionWritesAnEntityWithCollections() {
		Ticket ticket = new Ticket();
		ticket.fare = new RareMappings.Fare();
		Shop.Database.FACTORY.unwrap(SessionFactory.class).inStatelessTransaction((session) -> {
			session.insert(ticket);
			ticket.fare.cents = 5;
			session.update(ticket);
		});
		assertThat(column("select cents from ticket")).containsExactly("5");
	}

	@Test
	void softlyDeletedEntityIsNotFound() {
		this.entities.find(Meal.class, 1);
		change("update meal set deleted = true");
		this.service.locked(() -> assertThat(this.entities.find(Meal.class, 1)).isNull());
	}

	private Flight flight() {
		return this.entities.find(Flight.class, 1);
	}

}
