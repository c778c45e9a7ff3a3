package com.example.shop.model;

import java.util.LinkedHashSet;
import java.util.Set;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;

/** An entity without a version, whose children have one. */
@Entity
public class Author {

	@Id
	public long id;

	public int prizes;

	@OneToMany(mappedBy = "author")
	@OrderBy("loans desc, id")
	public Set<Book> books = new LinkedHashSet<>();

}
