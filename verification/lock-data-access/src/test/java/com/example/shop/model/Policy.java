package com.example.shop.model;

import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.envers.Audited;

/** An entity whose changes Envers records. */
@Entity
@Audited(withModifiedFlag = true)
public class Policy {

	@Id
	public long id;

	public int premium;

	public int claims;

	@ElementCollection
	public Set<String> tags = new HashSet<>();

}
