package com.example.shop.model;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.OrderBy;

/** The inverse side of a many-to-many bag. */
@Entity
public class Label {

	@Id
	public long id;

	public int uses;

	@ManyToMany(mappedBy = "labels")
	@OrderBy("clicks, id")
	public List<Category> categories = new ArrayList<>();

}
