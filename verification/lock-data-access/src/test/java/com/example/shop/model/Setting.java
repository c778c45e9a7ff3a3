package com.example.shop.model;

import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity with a converted value. */
@Entity
public class Setting {

	@Id
	public long id;

	public int uses;

	@Convert(converter = OptionsConverter.class)
	public Options options;

}
