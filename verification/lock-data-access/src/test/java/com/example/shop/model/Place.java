package com.example.shop.model;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity with a read-only column that exists only in a native query. */
@Entity
public class Place {

	@Id
	public long id;

	public int visits;

	@Column(insertable = false, updatable = false)
	public Integer meters;

}
