package io.quorumlock.spring.schedule.item;

import io.quorumlock.spring.schedule.stored.ShortDigest;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The digest of a call of forEach, which released versions have saved with items. */
class CallSiteDigestTests {

	@Test
	void digestIsMadeOfTheClassTheMethodAndTheBytecodeIndex() {
		assertThat(caller()).isEqualTo(ShortDigest.of(getClass().getName() + ".caller@0").substring(0, 6));
	}

	private static String caller() {
		return forEach();
	}

	private static String forEach() {
		return CallSiteDigest.ofForEach();
	}

}
