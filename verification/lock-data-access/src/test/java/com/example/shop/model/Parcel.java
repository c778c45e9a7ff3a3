package com.example.shop.model;

import java.util.Objects;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

/** An element of a set, whose hash code changes with its state, as with Lombok. */
@Entity
public class Parcel {

	@Id
	public long id;

	public String state;

	@ManyToOne(fetch = FetchType.LAZY)
	public Cart cart;

	public long getId() {
		return this.id;
	}

	public String getState() {
		return this.state;
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof Parcel parcel && parcel.getId() == this.id
				&& Objects.equals(parcel.getState(), this.state);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.id, this.state);
	}

}
