package com.example.service;

import org.springframework.data.jpa.repository.JpaRepository;

/**
 * The repository of the service.
 */
public interface Invoices extends JpaRepository<Invoice, Long> {

	long countByPaid(boolean paid);

	void deleteByPaid(boolean paid);

}
