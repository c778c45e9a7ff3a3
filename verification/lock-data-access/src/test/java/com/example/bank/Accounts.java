package com.example.bank;

import org.springframework.data.jpa.repository.JpaRepository;

/** The repository of Spring Data JPA. */
interface Accounts extends JpaRepository<Account, Integer> {

}
