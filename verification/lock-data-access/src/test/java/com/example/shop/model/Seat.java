package com.example.shop.model;

import java.io.Serializable;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;

/** An entity whose ID consists of two of its own attributes. */
@Entity
@IdClass(Seat.Key.class)
public class Seat {

	@Id
	public long hall;

	@Id
	public long number;

	public int bookings;

	public record Key(long hall, long number) implements Serializable {
	}

}
