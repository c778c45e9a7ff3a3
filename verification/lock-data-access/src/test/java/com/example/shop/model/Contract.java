package com.example.shop.model;

import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;

/** An entity whose parent may be hidden. */
@Entity
public class Contract {

	@Id
	public long id;

	public String state;

	@ManyToOne
	public Customer customer;

	@ManyToOne(fetch = FetchType.LAZY)
	public Payment deposit;

	@OneToMany(cascade = { CascadeType.PERSIST, CascadeType.MERGE })
	public Set<Payment> payments = new HashSet<>();

}
