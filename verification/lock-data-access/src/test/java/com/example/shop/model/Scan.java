package com.example.shop.model;

import java.sql.Clob;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;

/** An entity with a LOB that is read through its locator. */
@Entity
public class Scan {

	@Id
	public long id;

	public int views;

	@Lob
	public Clob content;

}
