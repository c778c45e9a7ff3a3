package com.example.shop.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.MapKey;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import org.hibernate.annotations.SQLRestriction;

/** An entity with links, indexed lists, a map of entities and a restricted list. */
@Entity
public class Course {

	@Id
	public long id;

	public int seats;

	@ManyToMany
	@JoinTable(name = "enrolment")
	public Set<Pupil> pupils = new HashSet<>();

	@ManyToMany
	@JoinTable(name = "course_queue")
	@OrderColumn(name = "pos")
	public List<Pupil> queue = new ArrayList<>();

	@ElementCollection
	@OrderColumn(name = "pos")
	public List<Stop> stops = new ArrayList<>();

	@ElementCollection
	@Column(name = "held")
	public Set<Instant> times = new HashSet<>();

	@OneToMany(mappedBy = "course")
	@SQLRestriction("done = false")
	public List<Lesson> openLessons = new ArrayList<>();

	@OneToMany(mappedBy = "course")
	@MapKey(name = "title")
	public Map<String, Lesson> lessonsByTitle = new HashMap<>();

	@OneToMany
	@JoinColumn(name = "courseId", insertable = false, updatable = false)
	public List<Note> notes = new ArrayList<>();

}
