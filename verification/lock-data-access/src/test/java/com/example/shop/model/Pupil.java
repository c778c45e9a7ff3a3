package com.example.shop.model;

import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;

/** The inverse side of a many-to-many association. */
@Entity
public class Pupil {

	@Id
	public long id;

	public int credits;

	@ManyToMany(mappedBy = "pupils")
	public Set<Course> courses = new HashSet<>();

}
