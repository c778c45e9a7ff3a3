package com.example.shop.model;

import jakarta.persistence.Embeddable;

/** A mutable element of a list of embeddables. */
@Embeddable
public class Stop {

	public String town;

	public Integer minutes;

}
