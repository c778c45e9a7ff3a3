package com.example.shop.model;

import java.math.BigDecimal;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;

/** A mutable embeddable with a decimal that its column rounds. */
@Embeddable
public class Price {

	@Column(precision = 10, scale = 2)
	public BigDecimal net;

	public String note;

}
