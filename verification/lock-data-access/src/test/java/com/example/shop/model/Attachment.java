package com.example.shop.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;

/** An entity with LOBs, and with columns that hold arrays. */
@Entity
public class Attachment {

	@Id
	public long id;

	public int downloads;

	@Lob
	public String body;

	@Lob
	public byte[] image;

	public byte[] digest;

	public Integer[] sizes;

}
