package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An element of a list whose owner writes its foreign key and its position. */
@Entity
public class Banner {

	@Id
	public long id;

	public int width;

}
