package com.example.demo;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

@SpringBootTest
@AutoConfigureTestLocks
class PaymentServiceTests {

	@Autowired
	private PaymentService payments;

	@Autowired
	private TestLocks locks;

	@Test
	void paymentFailsWhileAnotherInstancePaysTheOrder() {
		this.locks.holdElsewhere("payments/42");
		assertThatThrownBy(() -> this.payments.pay("42")).isInstanceOf(LockNotAcquiredException.class);
	}

}
