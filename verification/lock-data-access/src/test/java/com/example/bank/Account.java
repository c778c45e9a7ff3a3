package com.example.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An account as a JPA entity. It has no version, so only the lock protects it. */
@Entity
class Account {

	@Id
	int id;

	int balance;

}
