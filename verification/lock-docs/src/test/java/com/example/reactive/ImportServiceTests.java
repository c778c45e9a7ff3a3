package com.example.reactive;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

@SpringBootTest
@AutoConfigureTestLocks
class ImportServiceTests {

	@Autowired
	private ImportService imports;

	@Autowired
	private TestLocks locks;

	@Test
	void importFailsWhileAnotherInstanceImports() {
		this.locks.holdElsewhere("imports/acme");
		CompletableFuture<Long> result = this.imports.importPrices("acme").toFuture();
		this.locks.advance(Duration.ofSeconds(10));
		assertThatThrownBy(result::join).hasCauseInstanceOf(LockNotAcquiredException.class);
	}

}
