package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;

/** A child with a version, which refers to an entity without one. */
@Entity
public class Book {

	@Id
	public long id;

	@Version
	public int version;

	public int loans;

	@ManyToOne(fetch = FetchType.LAZY)
	public Shelf shelf;

	@ManyToOne(fetch = FetchType.LAZY)
	public Author author;

}
