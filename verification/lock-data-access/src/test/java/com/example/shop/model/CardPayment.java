package com.example.shop.model;

import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;

/** A subclass with a column and a collection of its own. */
@Entity
public class CardPayment extends Payment {

	public int tries;

	@ElementCollection
	public Set<String> codes = new HashSet<>();

}
