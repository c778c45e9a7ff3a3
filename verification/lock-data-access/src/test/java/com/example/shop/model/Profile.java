package com.example.shop.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostLoad;
import jakarta.persistence.Transient;

/** An entity that unpacks a column when it is loaded. */
@Entity
public class Profile {

	@Id
	public long id;

	public String packed;

	@Transient
	public Set<String> flags;

	@PostLoad
	void unpack() {
		this.flags = new TreeSet<>(List.of(this.packed.split(",")));
	}

	public void pack() {
		this.packed = String.join(",", this.flags);
	}

}
