package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.DynamicUpdate;

/** An element of a unidirectional list with orphan removal. */
@Entity
@DynamicUpdate
public class Review {

	@Id
	public long id;

	public int stars;

}
