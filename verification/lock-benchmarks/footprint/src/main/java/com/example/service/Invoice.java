package com.example.service;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/**
 * The entity of the service.
 */
@Entity
public class Invoice {

	@Id
	private long id;

	private boolean paid;

}
