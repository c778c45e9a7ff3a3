package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.SQLRestriction;

/** An entity that is hidden instead of deleted. */
@Entity
@SQLRestriction("gone = false")
public class Customer {

	@Id
	public long id;

	public boolean gone;

}
