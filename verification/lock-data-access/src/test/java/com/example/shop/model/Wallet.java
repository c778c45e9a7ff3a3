package com.example.shop.model;

import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;

/** An entity with a composite ID. */
@Entity
public class Wallet {

	@EmbeddedId
	public Key id;

	@Embedded
	public Money money;

	@Embeddable
	public record Key(long bank, long account) {
	}

}
