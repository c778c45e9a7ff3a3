package com.example.shop.model;

import java.util.List;

import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.Formula;

/** An entity whose row holds other values than those that the application has written. */
@Entity
@DynamicInsert
public class Invoice {

	@Id
	public long id;

	public int net;

	@Formula("net * 2")
	public Integer gross;

	@ColumnDefault("'draft'")
	public String state;

	@ColumnTransformer(write = "upper(?)")
	public String code;

	@Column(columnDefinition = "numeric(10, 2)")
	public Double discount;

	@Convert(converter = WordsConverter.class)
	public List<String> words;

}
