package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

/** An element of a list that the database sorts. */
@Entity
public class Task {

	@Id
	public long id;

	public int due;

	@ManyToOne(fetch = FetchType.LAZY)
	public Cart cart;

	public Task() {
	}

	public Task(long id, int due, Cart cart) {
		this.id = id;
		this.due = due;
		this.cart = cart;
	}

}
