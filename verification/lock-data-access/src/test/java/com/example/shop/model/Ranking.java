package com.example.shop.model;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OrderColumn;

/** An entity that maps a collection as an array. */
@Entity
public class Ranking {

	@Id
	public long id;

	public int votes;

	@ElementCollection
	@OrderColumn(name = "pos")
	public String[] names = {};

}
