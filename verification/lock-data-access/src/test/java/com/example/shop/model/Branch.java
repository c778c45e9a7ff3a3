package com.example.shop.model;

import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity with an embedded value whose column exists only in a native query. */
@Entity
public class Branch {

	@Id
	public long id;

	@Embedded
	public Distance distance;

	@Embeddable
	public static class Distance {

		public Integer meters;

	}

}
