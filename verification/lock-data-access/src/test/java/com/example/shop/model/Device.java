package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/** An entity with an object in a JSON column, which has no equals method. */
@Entity
public class Device {

	@Id
	public long id;

	@JdbcTypeCode(SqlTypes.JSON)
	public Options options;

}
