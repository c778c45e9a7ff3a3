package io.quorumlock.compatibility;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.example.bank.Accounts;
import com.example.bank.Reports;
import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.observation.LockObservation;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares attributes, properties and observations, with their defaults, with what is
 * recorded.
 */
class RecordTests {

	private final Set<String> lines = new TreeSet<>();

	@Test
	void attributes() throws IOException {
		for (Class<?> annotation : List.of(AutoConfigureTestLocks.class, DistributedLock.class, LeaderOnly.class)) {
			String name = "@" + annotation.getSimpleName();
			for (ElementType target : annotation.getAnnotation(Target.class).value()) {
				this.lines.add(name + " on " + target);
			}
			for (Method attribute : annotation.getDeclaredMethods()) {
				// Programs that were compiled before it existed do not set it
				assertThat(attribute.getDefaultValue()).as("Default of %s", attribute).isNotNull();
				Object value = attribute.getDefaultValue();
				this.lines.add(name + " " + attribute.getName() + " = " + ("".equals(value) ? "(none)" : value));
			}
		}
		Recording.compare("attributes.txt", this.lines);
	}

	@Test
	void properties() throws IOException {
		for (Property property : Property.all()) {
			this.lines.add(property.name() + " = " + property.defaultValue());
			property.values().forEach((value) -> this.lines.add(property.name() + " takes " + value));
		}
		Recording.compare("properties.txt", this.lines);
	}

	@Test
	void bankUsesEveryAttribute() {
		List<Annotation> used = Stream.of(Accounts.class, Reports.class)
			.flatMap((type) -> Arrays.stream(type.getDeclaredMethods()))
			.flatMap((method) -> Arrays.stream(method.getAnnotations()))
			.toList();
		assertThat(Stream.of(DistributedLock.class, LeaderOnly.class)
			.flatMap((type) -> Arrays.stream(type.getDeclaredMethods())))
			.filteredOn((attribute) -> !attribute.isAnnotationPresent(Deprecated.class))
			.allMatch((attribute) -> used.stream()
				.filter((annotation) -> annotation.annotationType() == attribute.getDeclaringClass())
				.anyMatch((annotation) -> !attribute.getDefaultValue()
					.equals(ReflectionUtils.invokeMethod(attribute, annotation))));
	}

	@Test
	void bankSetsEveryProperty() throws IOException {
		YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
		yaml.setResources(new ClassPathResource("bank.yml"));
		Set<Object> set = yaml.getObject().keySet();
		assertThat(Property.all()).filteredOn((property) -> !property.deprecated())
			.extracting(Property::name)
			.allMatch((name) -> set.stream()
				.anyMatch((key) -> key.toString().replaceFirst("\\[\\d+]$", "").matches(name.replace("*", "\\w+"))));
	}

	@Test
	void observations() throws IOException {
		for (LockObservation observation : LockObservation.values()) {
			String name = observation.getName();
			this.lines.add(name);
			for (KeyName key : observation.getLowCardinalityKeyNames()) {
				this.lines.add(name + " " + key.asString());
			}
			for (KeyName key : observation.getHighCardinalityKeyNames()) {
				this.lines.add(name + " " + key.asString() + " (spans)");
			}
			for (Observation.Event event : observation.getEvents()) {
				this.lines.add(name + " event " + event.getName());
			}
		}
		Recording.compare("observations.txt", this.lines);
	}

}
