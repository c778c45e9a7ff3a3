package com.example.names;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import com.example.readme.Readme;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.boot.SpringBootVersion;

/**
 * The program inside the private network. It reads the name of a situation from each line
 * of its input, plays the situation, and prints what it has measured and its verdict. The
 * JVMs of the instances stay from one situation to the next, to save time.
 */
@RealTime
final class SituationRunner {

	static final String VERDICT = "Verdict: ";

	static final String PASSED = VERDICT + "passed";

	private SituationRunner() {
	}

	public static void main(String[] arguments) throws IOException {
		Path folder = Path.of(arguments[0]);
		Path configuration = Files.writeString(folder.resolve("shop.yml"), Readme.block("yaml"));
		List<Instance> instances = IntStream.rangeClosed(1, 3)
			.mapToObj((number) -> new Instance(number, configuration, folder))
			.toList();
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		try {
			input.lines().map(Situation::valueOf).forEach((situation) -> play(situation, instances));
		}
		finally {
			instances.forEach(Instance::close);
		}
	}

	private static void play(Situation situation, List<Instance> instances) {
		History history = new History();
		try (Site site = new Site(situation.namePrefix(), instances, history)) {
			situation.play(site, site.nodes());
		}
		catch (Exception | AssertionError ex) {
			ex.printStackTrace();
			history.violation(ex.toString());
		}
		System.out.printf("NAMES %s on Spring Boot %s: %s%n", situation, SpringBootVersion.getVersion(),
				history.summary());
		List<String> violations = history.violations();
		System.out.println(violations.isEmpty() ? PASSED : VERDICT + String.join(" | ", violations).replace('\n', ' '));
	}

}
