package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

/** An element of a bag with orphan removal. */
@Entity
public class Line {

	@Id
	public long id;

	public int amount = 10;

	public String state = "open";

	@ManyToOne(fetch = FetchType.LAZY)
	public Cart cart;

	public Line() {
	}

	public Line(long id, Cart cart) {
		this.id = id;
		this.cart = cart;
	}

}
