package com.example.shop.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;

/** The parent of a hierarchy in a single table. */
@Entity
public class Depot {

	@Id
	public long id;

	public int bays;

	@OneToMany(mappedBy = "depot")
	public Set<Vehicle> vehicles = new HashSet<>();

	@OneToMany(mappedBy = "workshop")
	public List<Vehicle> repairs = new ArrayList<>();

}
