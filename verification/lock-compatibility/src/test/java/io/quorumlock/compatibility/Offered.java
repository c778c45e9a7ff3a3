package io.quorumlock.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.asm.Type;

/**
 * What programs may use, as {@code types.txt} lists it.
 */
final class Offered {

	/** All that is recorded. */
	static final Path FOLDER = Path.of("src/offered");

	private static final String OURS = "io.quorumlock.";

	/** Types, or packages with {@code .*}, and their internal members. */
	private final Map<String, List<String>> lines = new LinkedHashMap<>();

	private Offered(List<String> lines) {
		lines.stream().filter((line) -> !line.isBlank() && !line.startsWith("#")).forEach((line) -> {
			List<String> words = List.of(line.split(" "));
			this.lines.put(words.get(0),
					words.subList(1, words.size()).stream().map((word) -> word.substring(1)).toList());
		});
	}

	static Offered read() {
		try {
			return new Offered(Files.readAllLines(FOLDER.resolve("types.txt")));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the file with the signatures of a release. */
	static Path signatures(String release) {
		return FOLDER.resolve("signatures-" + release + ".jar");
	}

	Stream<String> lines() {
		return this.lines.keySet().stream();
	}

	/** Returns the internal members of a type, as {@code name} or {@code name(Type)}. */
	List<String> internalMembers(String line) {
		return this.lines.get(line);
	}

	/**
	 * Whether programs may use a type.
	 * @param name its binary name; nested types are like the outermost one
	 */
	boolean hasType(String name) {
		return line(name) != null;
	}

	private String line(String name) {
		String outermost = name.replaceFirst("\\$.*", "");
		return Stream.of(outermost, outermost.replaceFirst("\\w+$", "*"))
			.filter(this.lines::containsKey)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Whether programs may use a member of an offered type.
	 * @param type the binary name of the type
	 * @param name the name of a method or field
	 * @param parameters the types of its parameters
	 */
	boolean hasMember(String type, String name, Type... parameters) {
		String signature = Arrays.stream(parameters)
			.map((parameter) -> parameter.getClassName().replaceFirst(".*[.$]", ""))
			.collect(Collectors.joining(",", name + "(", ")"));
		List<String> internal = this.lines.get(line(type));
		return !internal.contains(name) && !internal.contains(signature);
	}

	/** Whether programs may use a type that a member needs. */
	boolean isUsable(Type type) {
		String name = ((type.getSort() == Type.ARRAY) ? type.getElementType() : type).getClassName();
		return !name.startsWith(OURS) || hasType(name);
	}

}
