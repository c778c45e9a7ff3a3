package io.quorumlock.spring.scanned;

import io.quorumlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.stereotype.Component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * In a package of its own, as no package with such a class can be scanned.
 */
@ExtendWith(OutputCaptureExtension.class)
class AliasConflictTests {

	@Test
	void nameAndValueAreExplained(CapturedOutput output) {
		assertThatRuntimeException()
			.isThrownBy(() -> new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
				.properties("spring.docker.compose.enabled=false")
				.run());
		assertThat(output).contains("APPLICATION FAILED TO START", "$Orders", "pay", "Set only one of them");
	}

	@ComponentScan
	static class Application {

	}

	@Component
	static class Orders {

		@DistributedLock(name = "orders", value = "#order")
		void pay(String order) {
		}

	}

}
