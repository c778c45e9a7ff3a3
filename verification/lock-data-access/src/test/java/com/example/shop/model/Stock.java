package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity with nothing but plain columns. */
@Entity
public class Stock {

	@Id
	public long id;

	public int sold;

	public String name;

	public int sell() {
		return ++this.sold;
	}

}
