package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

/** An entity with an eager parent. */
@Entity
public class Player {

	@Id
	public long id;

	public int goals;

	@ManyToOne
	public Team team;

}
