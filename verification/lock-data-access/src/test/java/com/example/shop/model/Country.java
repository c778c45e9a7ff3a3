package com.example.shop.model;

import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.Cacheable;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;

/** An entity that the second-level cache holds together with its collections. */
@Entity
@Cacheable
@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
public class Country {

	@Id
	public long id;

	public int visits;

	@OneToMany(mappedBy = "country", cascade = CascadeType.ALL)
	@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
	public Set<City> cities = new HashSet<>();

	@ElementCollection
	@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
	public Set<String> languages = new HashSet<>();

}
