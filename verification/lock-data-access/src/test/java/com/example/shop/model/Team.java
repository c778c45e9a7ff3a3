package com.example.shop.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;

/** The parent of an eager bag without cascades. */
@Entity
public class Team {

	@Id
	public long id;

	public int score;

	@OneToMany(mappedBy = "team", fetch = FetchType.EAGER)
	public List<Player> players = new ArrayList<>();

	@ElementCollection(fetch = FetchType.EAGER)
	@Fetch(FetchMode.SUBSELECT)
	public Set<String> colors = new HashSet<>();

}
