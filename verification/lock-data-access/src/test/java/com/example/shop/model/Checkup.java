package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An element of an eager set within an eager list. */
@Entity
public class Checkup {

	@Id
	public long id;

	public int weight;

}
