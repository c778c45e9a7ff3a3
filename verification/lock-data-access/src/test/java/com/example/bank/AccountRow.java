package com.example.bank;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/** An account as an aggregate of Spring Data JDBC. */
@Table("account")
record AccountRow(@Id int id, int balance) {

}
