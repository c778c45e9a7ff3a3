package com.example.packaging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.example.shop.OrderService;
import com.example.shop.OrderService.Order;
import com.example.shop.ShopApplication;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a native image has the resources without which no lock can be taken.
 */
@Tag("slow")
class NativeImageTests {

	private static final Pattern OURS = Pattern
		.compile(".*/lock-(core|spring(?!-boot-starter)[a-z-]*)(/target/classes|-\\d[^/]*(?<!-tests)\\.jar)");

	private static final String NODES = "lock.nodes";

	private final RuntimeHints hints = hints();

	@TempDir
	private Path kept;

	@Test
	void locksAreTakenWithTheResourcesThatHintsKeep() throws Exception {
		try (RedisServer redis = RedisServer.shared()) {
			System.setProperty(NODES, redis.uri());
			List<Path> ours = OwnClassPath.ofTest().filter(NativeImageTests::isOurs).toList();
			// The core, the auto-configuration and the modules in "spring"
			assertThat(ours).hasSize(10);
			for (Path each : ours) {
				copyWhatIsKept(each);
			}
			Stream<Path> others = OwnClassPath.ofTest().filter((each) -> !isOurs(each));
			assertThat(OwnClassPath.call(Stream.concat(Stream.of(this.kept), others), NativeImageTests.class, "pay"))
				.isEqualTo(1);
		}
		finally {
			System.clearProperty(NODES);
		}
	}

	/** Called on the other class path. */
	static int pay() {
		String[] settings = { "--lock.restart-guard=0", "--lock.startup-check=none",
				"--spring.main.web-application-type=none" };
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(ShopApplication.class)
			.properties(TestTimeouts.properties())
			.run(settings)) {
			OrderService orders = context.getBean(OrderService.class);
			orders.pay(new Order(42));
			return orders.getMostInside();
		}
	}

	private static boolean isOurs(Path entry) {
		return OURS.matcher(entry.toString()).matches();
	}

	private void copyWhatIsKept(Path entry) throws IOException {
		if (Files.isDirectory(entry)) {
			copyWhatIsKeptOf(entry);
			return;
		}
		try (FileSystem jar = FileSystems.newFileSystem(entry)) {
			copyWhatIsKeptOf(jar.getPath("/"));
		}
	}

	private void copyWhatIsKeptOf(Path root) throws IOException {
		try (Stream<Path> files = Files.walk(root)) {
			files.filter(Files::isRegularFile).forEach((file) -> {
				String name = root.relativize(file).toString();
				// Spring keeps its own files, and reads them when the image is built
				if (name.endsWith(".class") || name.startsWith("META-INF/")
						|| RuntimeHintsPredicates.resource().forResource(name).test(this.hints)) {
					copy(file, this.kept.resolve(name));
				}
			});
		}
	}

	private static void copy(Path from, Path to) {
		try {
			Files.createDirectories(to.getParent());
			Files.write(to, Files.readAllBytes(from));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static RuntimeHints hints() {
		RuntimeHints hints = new RuntimeHints();
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter((each) -> each.getClass().getName().startsWith("io.quorumlock."))
			.forEach((each) -> each.registerHints(hints, NativeImageTests.class.getClassLoader()));
		return hints;
	}

}
