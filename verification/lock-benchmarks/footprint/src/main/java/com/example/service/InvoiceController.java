package com.example.service;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The controller of the service.
 */
@RestController
public class InvoiceController {

	private final Invoices invoices;

	InvoiceController(Invoices invoices) {
		this.invoices = invoices;
	}

	@GetMapping("/open")
	long open() {
		return this.invoices.countByPaid(false);
	}

}
