package io.quorumlock;

import java.time.Duration;
import java.util.List;

import io.quorumlock.internal.ReadWriteLockNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for the requests of read-write locks, and for the names of their parts. */
class ReadWriteRequestTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	@ParameterizedTest
	@EnumSource(names = { "SHARED", "EXCLUSIVE" })
	void accessSurvivesOtherChangesAndExcludesPermitsAndSeveralKeys(LockAccess access) {
		LeaseRequest request = LeaseRequest.of("tenant", "7").withAccess(access);
		assertThat(request.withLeaseTime(SECOND)
			.withWaitTime(SECOND)
			.withMaxHold(SECOND)
			.withRetain(SECOND)
			.withMinHold(Duration.ZERO)
			.withPermits(1)
			.access()).isEqualTo(access);
		assertThatIllegalArgumentException().isThrownBy(() -> request.withPermits(2))
			.withMessageContaining("remove 'permits'");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> LeaseRequest.of(LockName.of("tenant", List.of("7", "8"))).withAccess(access))
			.withMessageContaining("at most one key");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> LeaseRequest.of(LockName.ofRole("reports")).withAccess(access));
	}

	/** Instances of different versions find each other by these names. */
	@Test
	void namesOfThePartsNeverChange() {
		LockName lock = LockName.of("tenant", "7").in(LockScope.GLOBAL);
		assertThat(ReadWriteLockNames.gate(lock)).hasToString("tenant@gate/7");
		assertThat(ReadWriteLockNames.readerSlots(lock)).hasSize(32)
			.allMatch((readerSlot) -> ReadWriteLockNames.whole(readerSlot).equals(lock))
			.extracting(LockName::toString)
			.startsWith("tenant@seat-1/7")
			.endsWith("tenant@seat-32/7");
	}

	@Test
	void longestNameHasParts() {
		LockName lock = LockName.of("n".repeat(LockName.MAX_NAME_LENGTH));
		assertThat(ReadWriteLockNames.whole(ReadWriteLockNames.readerSlot(lock, 32))).isEqualTo(lock);
	}

	@ParameterizedTest
	@ValueSource(strings = { "a@", "a@seat-", "a@seat-0", "a@seat-33", "a@gates", "a@gate@gate", "@gate", "a b@gate" })
	void nothingElseMayContainTheSeparatorOfAPart(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> new LockName(name, List.of(), LockScope.APPLICATION));
	}

	@Test
	void applicationCannotNameAPart() {
		assertThatIllegalArgumentException().isThrownBy(() -> LockName.of("tenant@gate"));
		assertThatIllegalArgumentException().isThrownBy(() -> LockName.of("tenant@seat-1", "7"));
	}

}
