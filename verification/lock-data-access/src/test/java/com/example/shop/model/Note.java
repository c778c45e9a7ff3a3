package com.example.shop.model;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity that refers to its parent with a plain column. */
@Entity
public class Note {

	@Id
	public long id;

	@Column(name = "courseId")
	public Long courseId;

}
