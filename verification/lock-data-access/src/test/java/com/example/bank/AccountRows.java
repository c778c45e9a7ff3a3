package com.example.bank;

import org.springframework.data.repository.CrudRepository;

/** The repository of Spring Data JDBC. */
interface AccountRows extends CrudRepository<AccountRow, Integer> {

}
