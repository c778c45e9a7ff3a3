package com.example.shop.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;

/** An entity with field access, and with the setters that an IDE or Lombok generates. */
@Entity
public class Article {

	@Id
	public long id;

	public int sold;

	@ElementCollection
	public Set<String> tags = new HashSet<>();

	@ElementCollection
	public List<String> remarks = new ArrayList<>();

	@OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
	@JoinColumn(name = "article_id")
	public List<Review> reviews = new ArrayList<>();

	@ManyToOne(fetch = FetchType.LAZY)
	public Vendor vendor;

	public Set<String> getTags() {
		return this.tags;
	}

	public void setTags(Set<String> tags) {
		this.tags = tags;
	}

	public List<Review> getReviews() {
		return this.reviews;
	}

	public void setReviews(List<Review> reviews) {
		this.reviews = reviews;
	}

}
