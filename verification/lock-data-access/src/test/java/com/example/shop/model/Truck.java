package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.OneToOne;

/** A subclass in the table of its parent. */
@Entity
public class Truck extends Vehicle {

	public Integer axles;

	@OneToOne(fetch = FetchType.LAZY)
	public Vehicle trailer;

}
