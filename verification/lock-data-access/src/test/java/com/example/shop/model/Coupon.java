package com.example.shop.model;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity whose ID comes back from its column padded with spaces. */
@Entity
public class Coupon {

	@Id
	@Column(columnDefinition = "char(5)")
	public String code;

	public int uses;

}
