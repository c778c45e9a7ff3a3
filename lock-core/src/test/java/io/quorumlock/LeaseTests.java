package io.quorumlock;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for the default methods of {@link Lease}. */
class LeaseTests {

	@Test
	void implementationWithoutCheckpointsSaysWhatToOverride() {
		Lease lease = (Lease) Proxy.newProxyInstance(Lease.class.getClassLoader(), new Class<?>[] { Lease.class },
				InvocationHandler::invokeDefault);
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> lease.checkpoint("page"))
			.withMessageContaining("Override checkpoint(String)");
	}

}
