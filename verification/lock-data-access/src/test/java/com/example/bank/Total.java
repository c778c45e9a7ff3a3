package com.example.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The result of a native query, which has no table. */
@Entity
class Total {

	@Id
	int id;

}
