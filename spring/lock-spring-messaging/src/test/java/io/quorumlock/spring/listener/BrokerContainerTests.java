package io.quorumlock.spring.listener;

import java.util.List;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** Tests for {@link BrokerContainer}. */
class BrokerContainerTests {

	@Test
	void containerStopsInTheUsualWayIfItsAdapterCannotStopIt() {
		FakeContainer container = new FakeContainer();
		BrokerAdapter broker = mock(BrokerAdapter.class, (call) -> {
			throw new NoSuchMethodError("setForceCloseChannel");
		});
		try (Warnings warnings = new Warnings(IncompatibleLibraryWarning.class)) {
			new BrokerContainer(new LeaderListener("orders", "orders", List.of()), container, true, broker, container,
					() -> true)
				.stop(() -> {
				});
			assertThat(container.stops).hasValue(1);
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("setForceCloseChannel", IncompatibleLibraryWarning.REMEDY);
		}
	}

}
