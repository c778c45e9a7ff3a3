package com.example.shop.model;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;

/** The inverse side of a one-to-one association, and the owner of another. */
@Entity
public class Member {

	@Id
	public long id;

	public int points;

	@OneToOne(mappedBy = "member")
	public Badge badge;

	@OneToOne(fetch = FetchType.LAZY, cascade = CascadeType.ALL, orphanRemoval = true)
	public Locker locker;

	@ManyToOne(fetch = FetchType.LAZY)
	public Member sponsor;

}
