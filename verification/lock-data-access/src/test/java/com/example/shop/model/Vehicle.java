package com.example.shop.model;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.SecondaryTable;

/**
 * The root of a hierarchy in a single table, which keeps two attributes in other tables.
 */
@Entity
@SecondaryTable(name = "vehicle_details")
public class Vehicle {

	@Id
	public long id;

	public int miles;

	@Column(table = "vehicle_details")
	public String paint;

	@ManyToOne(fetch = FetchType.LAZY)
	public Depot depot;

	@ManyToOne
	@JoinTable(name = "vehicle_workshop")
	public Depot workshop;

}
