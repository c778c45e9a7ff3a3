package io.quorumlock.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the metadata of the library's configuration properties. The auto-configuration
 * describes the properties under {@code lock}, and the actuator module those of the
 * endpoints.
 */
public final class PropertyMetadata {

	private static final String FILE = "META-INF/spring-configuration-metadata.json";

	private static final Pattern OURS = Pattern
		.compile(".*/lock-spring[a-z-]*(/target/classes|-\\d[^/]*\\.jar!)/" + FILE);

	private PropertyMetadata() {
	}

	/** Returns the JSON documents of those modules that are on the class path. */
	public static List<String> documents() {
		List<String> documents = new ArrayList<>();
		try {
			for (URL file : Collections.list(PropertyMetadata.class.getClassLoader().getResources(FILE))) {
				if (OURS.matcher(file.toString()).matches()) {
					try (InputStream stream = file.openStream()) {
						documents.add(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
					}
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return documents;
	}

}
