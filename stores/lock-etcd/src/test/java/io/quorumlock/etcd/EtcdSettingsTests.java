package io.quorumlock.etcd;

import java.net.URI;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link EtcdSettings}. None of them connects to a server. */
class EtcdSettingsTests {

	private final EtcdSettings settings = EtcdSettings.of("http://one", "https://[::1]:12379/", "http://one:2379");

	@Test
	void membersGetTheDefaultPortAndAreListedOnce() {
		assertThat(this.settings.members()).map(URI::toString)
			.containsExactly("http://one:2379", "https://[::1]:12379");
	}

	@ParameterizedTest
	@ValueSource(strings = { "one:2379", "etcd://one", "http://user:p1anted@one", "http://user:p1anted ^@one",
			"http://one/p1anted", "http://one?password=p1anted", "http://one:70000", "http:p1anted",
			"http://user:p1anted@stack_etcd", "" })
	void invalidMemberIsRefusedWithoutBeingQuoted(String member) {
		assertThatIllegalArgumentException().isThrownBy(() -> EtcdSettings.of(member))
			.withMessageContaining("a scheme, a host and a port")
			.withMessageNotContaining("p1anted")
			.withNoCause();
	}

	@Test
	void hostMayHaveAnUnderscoreUnlessItsCertificateIsChecked() {
		assertThat(EtcdSettings.of("http://stack_etcd").members()).map(URI::toString)
			.containsExactly("http://stack_etcd:2379");
		assertThatIllegalArgumentException().isThrownBy(() -> EtcdSettings.of("https://stack_etcd"))
			.withMessageContaining("network alias");
	}

	@Test
	void otherInvalidSettingsAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(EtcdSettings::of);
		assertThatIllegalArgumentException().isThrownBy(() -> this.settings.withPrefix("locks"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.settings.withPrefix("locks/~s/"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.settings.withPrefix("x".repeat(200) + "/"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.settings.withUser("shop", null));
		// Holds at any speed: the timeout is refused, and never used.
		assertThatIllegalArgumentException().isThrownBy(() -> this.settings.withTimeout(Duration.ZERO));
	}

	@Test
	void textHidesThePassword() {
		assertThat(this.settings.withUser("shop", "p1anted").toString()).contains("shop").doesNotContain("p1anted");
	}

}
