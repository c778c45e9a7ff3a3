package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;

/** The root of a hierarchy with a table for each class. */
@Entity
@Inheritance(strategy = InheritanceType.JOINED)
public class Payment {

	@Id
	public long id;

	public int paid;

}
