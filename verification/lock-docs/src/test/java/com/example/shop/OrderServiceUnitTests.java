package com.example.shop;

import org.junit.jupiter.api.Test;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Tests the first example without Spring and without locks.
 */
class OrderServiceUnitTests {

	@Test
	void orderIsPaidWithoutALock() {
		Payments payments = mock(Payments.class);
		Order order = new Order("42", 5);
		new OrderService(payments).pay(order);
		verify(payments).markPaid(order, 1);
	}

}
