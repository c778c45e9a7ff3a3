package io.quorumlock.compatibility;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/**
 * A property that works, from the metadata that editors read.
 *
 * @param name such as {@code lock.wait-time} or {@code lock.locks.*.wait-time}
 * @param type the name of its type
 * @param defaultValue the default, {@code (none)} if it is not set
 * @param deprecated whether another one replaces it
 */
record Property(String name, String type, Object defaultValue, boolean deprecated) {

	private static final String OURS = "lock\\..*|management\\.(endpoint|health)\\.(lock|leadership).*";

	private static final String NONE = "(none)";

	private static final Pattern MAP = Pattern.compile("java\\.util\\.Map<java\\.lang\\.String,(.*)>");

	static List<Property> all() throws IOException {
		List<Property> all = new ArrayList<>();
		for (Resource file : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
			String json = file.getContentAsString(StandardCharsets.UTF_8);
			((List<?>) JsonParserFactory.getJsonParser().parseMap(json).get("properties")).stream()
				.map((property) -> (Map<?, ?>) property)
				.filter((property) -> property.get("name").toString().matches(OURS))
				.forEach((property) -> all.addAll(of(property)));
		}
		return all;
	}

	private static List<Property> of(Map<?, ?> metadata) {
		String name = metadata.get("name").toString();
		String type = metadata.get("type").toString();
		Map<?, ?> deprecation = (Map<?, ?>) metadata.get("deprecation");
		if (deprecation != null && "error".equals(deprecation.get("level"))) {
			return List.of();
		}
		Matcher map = MAP.matcher(type);
		if (map.matches()) {
			// The metadata does not say what can be set for each entry
			return Arrays.stream(ClassUtils.resolveClassName(map.group(1), null).getRecordComponents())
				.map((component) -> new Property(
						name + ".*." + DataObjectPropertyName.toDashedForm(component.getName()),
						component.getType().getName(), NONE, false))
				.toList();
		}
		Object defaultValue = metadata.get("defaultValue");
		return List.of(new Property(name, type, (defaultValue != null) ? defaultValue : NONE, deprecation != null));
	}

	/** What can be written: the values of one of our types, else the name of the type. */
	Stream<String> values() {
		Class<?> type = this.type.startsWith("io.quorumlock") ? ClassUtils.resolveClassName(this.type, null) : null;
		return (type != null)
				? Arrays.stream(type.getEnumConstants())
					.map((constant) -> constant.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
				: Stream.of(this.type.replaceAll("[\\w.]+\\.", ""));
	}

}
