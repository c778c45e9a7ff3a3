package com.example.shop;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The first test of a user.
 */
@SpringBootTest
@AutoConfigureTestLocks
class CheckoutTests {

	@Test
	void waitsForOtherInstances(@Autowired Checkout checkout, @Autowired TestLocks locks) {
		locks.holdElsewhere("payments/42");
		Order order = new Order("42", 5);
		assertThatThrownBy(() -> checkout.payOnce(order)).isInstanceOf(LockNotAcquiredException.class);
	}

}
