package com.example.shop.model;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;

/** An entity like the owner in Petclinic: its list is eager, unidirectional and final. */
@Entity
public class Keeper {

	@Id
	public long id;

	public int visits;

	@OneToMany(cascade = CascadeType.ALL, fetch = FetchType.EAGER)
	@JoinColumn(name = "keeper_id")
	@OrderBy("name, id")
	public final List<Animal> animals = new ArrayList<>();

}
