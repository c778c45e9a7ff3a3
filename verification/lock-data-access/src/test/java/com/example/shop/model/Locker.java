package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The target of a lazy one-to-one association with orphan removal. */
@Entity
public class Locker {

	@Id
	public long id;

	public int code;

}
