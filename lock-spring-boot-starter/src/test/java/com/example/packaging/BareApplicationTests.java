package com.example.packaging;

import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an application that has none of the library's optional dependencies, such as
 * {@code spring-tx}. A {@code FilteredClassLoader} cannot show this, because the classes
 * of the library would still be linked by its parent, which has them all.
 */
@Tag("gate")
class BareApplicationTests {

	/** The jars that the starter brings. */
	private static final Pattern STARTER = Pattern.compile("(lock-|resilience4j|lettuce|redis-authx|netty|reactor-core"
			+ "|reactive-streams|jspecify|slf4j-api|logback|commons-logging|micrometer-(commons|observation)-\\d"
			+ "|spring-(core|jcl|aop|beans|context|expression|boot|boot-autoconfigure)-\\d).*");

	@Test
	void starterAloneIsEnoughForLocksOnRedis() throws Exception {
		Stream<Path> classPath = OwnClassPath.ofTest().filter((entry) -> {
			String name = String.valueOf(entry.getFileName());
			return !name.endsWith(".jar") || STARTER.matcher(name).matches();
		});
		try (RedisServer redis = RedisServer.shared()) {
			// The application.yml of the other tests would need a parser
			System.setProperty(BareApplication.ARGUMENTS, "--spring.config.name=bare --spring.application.name=shop "
					+ "--lock.nodes=" + redis.uri() + " --" + String.join(" --", TestTimeouts.properties()));
			assertThat(OwnClassPath.call(classPath, BareApplication.class, "run")).isEqualTo("paid 42");
		}
		finally {
			System.clearProperty(BareApplication.ARGUMENTS);
		}
	}

}
