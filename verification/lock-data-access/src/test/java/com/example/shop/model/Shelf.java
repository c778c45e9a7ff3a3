package com.example.shop.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import org.hibernate.annotations.BatchSize;

/** An entity with a version, whose collections are loaded in batches. */
@Entity
public class Shelf {

	@Id
	public long id;

	@Version
	public int version;

	public int counted;

	@OneToMany(mappedBy = "shelf", cascade = CascadeType.ALL)
	@BatchSize(size = 5)
	public List<Book> books = new ArrayList<>();

	@ElementCollection
	public Set<String> labels = new HashSet<>();

}
