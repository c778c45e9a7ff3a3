package io.quorumlock.verification.aot;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.verification.aot.ReflectionRecorder.Use;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeHint;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Processes an application ahead of time, runs it on the JVM, and compares the library's
 * reflection during the start and the first calls with the generated hints.
 */
@Tag("slow")
class ReflectionHintsTests {

	private final RuntimeHints hints = new RuntimeHints();

	@TempDir
	private Path generated;

	@Test
	void locksInRedisHaveTheirHints() throws Exception {
		try (RedisServer redis = RedisServer.shared()) {
			assertThat(check(List.of(DataRedisAutoConfiguration.class), "spring.data.redis.url=" + redis.uri(),
					"lock.restart-guard=0"))
				.contains("UnknownPropertyCheck", "MovedType", "ForeignField", "LeaseScript");
		}
	}

	@Test
	void locksInADatabaseHaveTheirHints() throws Exception {
		try (PostgresDatabase postgres = PostgresDatabase.create()) {
			assertThat(check(List.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class),
					"spring.datasource.url=" + postgres.url()))
				.contains("UnknownPropertyCheck", "ReflectiveObject", "Schema");
		}
	}

	@Test
	void everyForeignFieldHasAHint() {
		process(List.of(), new String[] { "lock.nodes=redis://nowhere.invalid" });
		assertThat(ForeignField.values()).allSatisfy((field) -> {
			for (Object owner : (List<?>) ReflectionTestUtils.getField(field, "owners")) {
				assertThat(Stream.ofNullable(ReflectionUtils
					.findField(ClassUtils.resolveClassName((String) owner, null), field.fieldName())))
					.allMatch((found) -> hasHint(new Use("ForeignField", "get", found)));
			}
		});
	}

	/** Returns the names of the classes that have used reflection. */
	private List<String> check(List<Class<?>> ofStore, String... settings) throws Exception {
		String[] properties = StringUtils.concatenateStringArrays(TestTimeouts.properties(), settings);
		String initializer = process(ofStore, properties);
		compile();
		Set<Use> uses = run(initializer, properties);
		assertThat(uses.stream().filter((use) -> needsHint(use) && !hasHint(use)).map(Use::toString).sorted())
			.as("reflection without a hint")
			.isEmpty();
		return uses.stream().map(Use::caller).distinct().toList();
	}

	private String process(List<Class<?>> ofStore, String[] properties) {
		List<Class<?>> configurations = new ArrayList<>(ofStore);
		configurations.addAll(List.of(AopAutoConfiguration.class, TaskSchedulingAutoConfiguration.class));
		for (String name : ImportCandidates.load(AutoConfiguration.class, null)) {
			if (name.startsWith("io.quorumlock.")) {
				configurations.add(ClassUtils.resolveClassName(name, null));
			}
		}
		DefaultGenerationContext generation = new DefaultGenerationContext(
				new NameGenerator(ClassName.get("com.example", "Shop")),
				new FileSystemGeneratedFiles((kind) -> this.generated), this.hints);
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertyValues.of(properties).applyTo(context);
			context.register(ProcessedShop.class);
			context.register(Configurations.getClasses(AutoConfigurations.of(configurations.toArray(Class<?>[]::new))));
			ClassName initializer = new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
			generation.writeGeneratedContent();
			return initializer.toString();
		}
	}

	private void compile() throws Exception {
		List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn"));
		try (Stream<Path> files = Files.walk(this.generated)) {
			files.map(Path::toString).filter((file) -> file.endsWith(".java")).forEach(arguments::add);
		}
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
			.isZero();
	}

	private Set<Use> run(String initializer, String[] properties) throws Exception {
		// It stays open for the shutdown hooks of the classes that it loads
		ReflectionRecorder recorder = new ReflectionRecorder(this.generated);
		ClassLoader previous = ClassUtils.overrideThreadContextClassLoader(recorder);
		try {
			ReflectionTestUtils.invokeMethod(recorder.loadClass(ProcessedShop.class.getName()), "run", initializer,
					properties);
			return recorder.uses();
		}
		finally {
			Thread.currentThread().setContextClassLoader(previous);
		}
	}

	/** The exceptions are searches that need not find anything in a native image. */
	private static boolean needsHint(Use use) {
		return switch (use.caller() + " " + use.operation()) {
			// They search every bean, and the annotated methods have hints
			case "AnnotatedTypes getDeclaredMethods", "AnnotatedTypes getMethods" -> false;
			// It searches the superclasses too, and the field that it reads needs a hint
			case "ForeignField getDeclaredFields" -> false;
			// They only look for mistakes, which the same application shows on the JVM
			case "KeyFormatter getMethod", "SelfCallFinder getResourceAsStream" -> false;
			default -> true;
		};
	}

	private boolean hasHint(Use use) {
		if (use.subject() instanceof String resource) {
			return RuntimeHintsPredicates.resource().forResource(resource).test(this.hints);
		}
		if (use.subject() instanceof Field field) {
			TypeHint owner = hint(field.getDeclaringClass());
			return owner != null && owner.fields().anyMatch((each) -> each.getName().equals(field.getName()));
		}
		if (use.subject() instanceof Executable executable) {
			return canInvoke(executable);
		}
		Class<?> type = (Class<?>) use.subject();
		return switch (use.operation()) {
			case "newProxyInstance" ->
				RuntimeHintsPredicates.proxies().forInterfaces(type.getInterfaces()).test(this.hints);
			case "getRecordComponents" ->
				Stream.of(type.getRecordComponents()).allMatch((component) -> canInvoke(component.getAccessor()));
			default -> hint(type) != null;
		};
	}

	private boolean canInvoke(Executable member) {
		TypeHint owner = hint(member.getDeclaringClass());
		if (owner == null) {
			return false;
		}
		if (member instanceof Method method) {
			return owner.getMemberCategories().contains(MemberCategory.INVOKE_DECLARED_METHODS)
					|| RuntimeHintsPredicates.reflection().onMethodInvocation(method).test(this.hints);
		}
		return owner.getMemberCategories().contains(MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS) || owner.constructors()
			.anyMatch((each) -> each.getParameterTypes().equals(TypeReference.listOf(member.getParameterTypes())));
	}

	private TypeHint hint(Class<?> type) {
		return (type.getCanonicalName() != null) ? this.hints.reflection().getTypeHint(type) : null;
	}

}
