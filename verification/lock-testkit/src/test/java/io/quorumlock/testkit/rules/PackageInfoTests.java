package io.quorumlock.testkit.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.testkit.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the description of each package names a class to read first. */
class PackageInfoTests {

	private static final Pattern BEGINNING = Pattern.compile("[Bb]egin with \\{@(?:link|code) (?:[a-z.]+\\.)?(\\w+)");

	@Test
	void eachPackageSaysWhereToBegin() throws IOException {
		List<Path> sources = new ArrayList<>();
		for (Path module : Project.modules()) {
			Path main = module.resolve("src/main/java");
			if (Files.isDirectory(main)) {
				try (Stream<Path> files = Files.walk(main)) {
					files.filter(Files::isRegularFile).forEach(sources::add);
				}
			}
		}
		assertThat(sources.stream().map(Path::getParent).distinct()).isNotEmpty().allSatisfy((directory) -> {
			String text = Files.readString(directory.resolve("package-info.java")).replaceAll("\\s+\\*\\s+", " ");
			Matcher beginning = BEGINNING.matcher(text);
			assertThat(beginning.find()).as("Write \"Begin with {@link SomeClass}\" in package-info.java").isTrue();
			assertThat(sources.stream().filter((file) -> file.startsWith(directory)))
				.anyMatch((file) -> file.endsWith(beginning.group(1) + ".java"), "is " + beginning.group(1));
		});
	}

}
