package io.quorumlock.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link FreePorts}. */
@RealTime
class FreePortsTests {

	@Test
	void anotherJvmDoesNotGetAPortOnWhichNoServerListensYet() {
		int port = FreePorts.next();
		try (ChildJvm child = ChildJvm.of(Child.class).options(ChildJvm.SMALL).start("child")) {
			assertThat(child.ask(Integer.toString(port))).isEqualTo("false");
		}
		assertThat(FreePorts.take(port)).isTrue();
	}

	static final class Child {

		private Child() {
		}

		public static void main(String[] arguments) throws IOException {
			BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			System.out.println(FreePorts.take(Integer.parseInt(input.readLine())));
		}

	}

}
