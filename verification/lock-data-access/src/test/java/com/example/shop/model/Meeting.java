package com.example.shop.model;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.Date;

import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;

/** An entity with values that come back from their columns rounded or in another form. */
@Entity
public class Meeting {

	@Id
	public long id;

	public int guests;

	public ZonedDateTime starts;

	public Instant booked;

	public LocalDateTime ends;

	public Date reminded;

	@Column(precision = 10, scale = 2)
	public BigDecimal fee;

	@Enumerated(EnumType.STRING)
	public Room room;

	@Embedded
	public Money budget;

	public enum Room {

		SMALL, LARGE

	}

}
