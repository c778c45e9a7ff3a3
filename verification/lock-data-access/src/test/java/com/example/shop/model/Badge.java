package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;

/** The owner of a one-to-one association. */
@Entity
public class Badge {

	@Id
	public long id;

	public int level;

	@OneToOne
	public Member member;

	@ManyToOne(fetch = FetchType.LAZY)
	public Member issuer;

}
