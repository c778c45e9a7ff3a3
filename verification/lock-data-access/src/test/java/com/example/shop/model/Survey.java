package com.example.shop.model;

import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/** An entity with a map in a JSON column. */
@Entity
public class Survey {

	@Id
	public long id;

	public int rounds;

	@JdbcTypeCode(SqlTypes.JSON)
	public Map<String, Integer> answers;

}
