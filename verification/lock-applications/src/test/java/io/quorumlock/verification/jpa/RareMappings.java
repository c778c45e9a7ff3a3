package io.quorumlock.verification.jpa;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MapKeyJoinColumn;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.SecondaryTable;
import org.hibernate.annotations.Any;
import org.hibernate.annotations.AnyDiscriminatorValue;
import org.hibernate.annotations.AnyKeyJavaClass;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.ListIndexBase;
import org.hibernate.annotations.ParamDef;
import org.hibernate.annotations.Parent;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.SortNatural;

/** Entities with the mappings that few applications have. */
final class RareMappings {

	static final List<Class<?>> ENTITIES = List.of(Flight.class, Airport.class, Gate.class, Seat.class, Meal.class,
			Ticket.class, Bag.class);

	private RareMappings() {
	}

	@Entity(name = "flight")
	@SecondaryTable(name = "flight_details")
	@FilterDef(name = "decks", parameters = @ParamDef(name = "decks", type = Integer.class))
	static class Flight {

		@Id
		int id;

		@Column(table = "flight_details")
		String remark;

		@Column(updatable = false)
		String creator;

		@Formula("(select count(*) from seat s where s.flight_id = id)")
		int seatCount;

		@ManyToOne(fetch = FetchType.LAZY)
		@JoinColumn(name = "origin", referencedColumnName = "code")
		Airport origin;

		@ManyToOne(fetch = FetchType.LAZY)
		@JoinTable(name = "diversion")
		Airport diversion;

		@ManyToOne(fetch = FetchType.LAZY)
		Gate gate;

		@Any(fetch = FetchType.LAZY)
		@AnyKeyJavaClass(Integer.class)
		@AnyDiscriminatorValue(discriminator = "airport", entity = Airport.class)
		@AnyDiscriminatorValue(discriminator = "seat", entity = Seat.class)
		@Column(name = "subject_type")
		@JoinColumn(name = "subject_id")
		Object subject;

		@Embedded
		Route route;

		@ElementCollection
		@OrderColumn(name = "place")
		@ListIndexBase(1)
		List<String> crew = new ArrayList<>();

		@ElementCollection
		@SortNatural
		SortedSet<String> codes = new TreeSet<>();

		@ElementCollection
		@MapKeyJoinColumn(name = "airport_id")
		Map<Airport, Integer> fees = new HashMap<>();

		@OneToMany
		@JoinColumn(name = "flight_id")
		@Filter(name = "decks", condition = "deck in (:decks)")
		List<Seat> seats = new ArrayList<>();

		@ManyToMany
		List<Meal> meals = new ArrayList<>();

	}

	@Embeddable
	static class Route {

		int miles;

		@ManyToOne(fetch = FetchType.LAZY)
		Airport destination;

		@ElementCollection
		List<String> waypoints = new ArrayList<>();

	}

	@Entity(name = "airport")
	static class Airport {

		@Id
		int id;

		@Column(unique = true)
		String code;

		String code() {
			return this.code;
		}

	}

	@Entity(name = "gate")
	@IdClass(GateId.class)
	static class Gate {

		@Id
		int terminal;

		@Id
		int door;

		int queue;

		int queue() {
			return this.queue;
		}

	}

	static class GateId implements Serializable {

		int terminal;

		int door;

		@Override
		public boolean equals(Object other) {
			return other instanceof GateId id && id.terminal == this.terminal && id.door == this.door;
		}

		@Override
		public int hashCode() {
			return 31 * this.terminal + this.door;
		}

	}

	@Entity(name = "seat")
	static class Seat {

		@Id
		int id;

		int deck;

		/** A second mapping of the column that the flight's collection writes. */
		@Column(name = "flight_id", insertable = false, updatable = false)
		Integer flightId;

	}

	/** Hibernate 6.6 cannot select the columns of generic associations. */
	@MappedSuperclass
	static class Issued<T> {

		@Id
		int id;

		@ManyToOne
		T issuer;

		@ManyToMany
		Set<T> stops = new HashSet<>();

	}

	@Entity(name = "ticket")
	static class Ticket extends Issued<Airport> {

		@Embedded
		Fare fare;

		@ElementCollection
		List<Fare> extras = new ArrayList<>();

	}

	/** No version of Hibernate can select this without its parent. */
	@Embeddable
	static class Fare {

		@Parent
		Ticket ticket;

		int cents;

		Ticket getTicket() {
			return this.ticket;
		}

		void setTicket(Ticket ticket) {
			this.ticket = ticket;
		}

	}

	/** Has the shape of Spring Data's {@code AbstractPersistable}. */
	@MappedSuperclass
	static class Identified<I extends Serializable> {

		@Id
		I id;

	}

	@Entity(name = "bag")
	static class Bag extends Identified<Long> {

		@ManyToOne(fetch = FetchType.LAZY)
		Bag container;

	}

	@Entity(name = "meal")
	@SoftDelete
	static class Meal {

		@Id
		int id;

	}

}
