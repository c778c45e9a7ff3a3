package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

/** An entity whose columns decide whether and where it appears in a collection. */
@Entity
public class Lesson {

	@Id
	public long id;

	public boolean done;

	public String title = "untitled";

	@ManyToOne
	public Course course;

}
