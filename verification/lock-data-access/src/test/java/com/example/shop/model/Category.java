package com.example.shop.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;

/** A node of a tree, with further kinds of collection. */
@Entity
public class Category {

	@Id
	public long id;

	public int clicks;

	@ManyToOne(fetch = FetchType.LAZY)
	public Category parent;

	@OneToMany(mappedBy = "parent", cascade = CascadeType.PERSIST)
	public Set<Category> children = new HashSet<>();

	@ManyToMany
	@JoinTable(name = "category_related")
	public Set<Category> related = new HashSet<>();

	@ManyToMany
	@JoinTable(name = "category_labels")
	public List<Label> labels = new ArrayList<>();

	@OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
	@JoinColumn(name = "category_id")
	@OrderColumn(name = "pos")
	public List<Banner> banners = new ArrayList<>();

	@ElementCollection
	public SortedSet<String> keywords = new TreeSet<>();

	@ElementCollection
	public Map<String, Stop> outlets = new HashMap<>();

	@ElementCollection
	@OrderBy
	public List<String> synonyms = new ArrayList<>();

}
