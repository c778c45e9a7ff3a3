package com.example.shop.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;

/** The parent of several kinds of collection. It has no setters. */
@Entity
@FilterDef(name = "open", defaultCondition = "state = 'open'")
public class Cart {

	@Id
	public long id;

	public int total;

	@OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
	@Filter(name = "open")
	public List<Line> lines = new ArrayList<>();

	@OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
	@OrderBy("due, id")
	public List<Task> tasks = new ArrayList<>();

	@OneToMany(mappedBy = "cart", cascade = CascadeType.ALL)
	public Set<Parcel> parcels = new HashSet<>();

	@ElementCollection
	@Column(name = "amount")
	public Map<String, Integer> counts = new HashMap<>();

	@ManyToOne(fetch = FetchType.LAZY)
	public Stock stock;

	@Embedded
	public Price price;

}
