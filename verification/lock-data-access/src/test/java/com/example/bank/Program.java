package com.example.bank;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import com.example.bank.LockWay.Kind;
import reactor.core.publisher.Mono;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A method with {@link LockWay} or {@link CorrectProgram}, which each branch has. */
record Program(Method method) {

	/** The adapter for Spring Integration does not exist on Spring Boot 3.5. */
	static final boolean HAS_REGISTRY = ClassUtils.isPresent("io.quorumlock.spring.integration.QuorumLockRegistry",
			null);

	/** Returns the classes of the beans that have the programs. */
	static List<Class<?>> beans() {
		List<Class<?>> beans = new ArrayList<>(List.of(LockWays.class, ScheduledWay.class, CorrectPrograms.class));
		if (HAS_REGISTRY) {
			beans.add(ClassUtils.resolveClassName("com.example.bank.RegistryWays", null));
		}
		return beans;
	}

	static List<Program> with(Class<? extends Annotation> annotation) {
		return beans().stream()
			.flatMap((bean) -> Arrays.stream(bean.getDeclaredMethods()))
			.filter((method) -> method.isAnnotationPresent(annotation))
			.map(Program::new)
			.sorted(Comparator.comparing(Program::toString))
			.toList();
	}

	static Program named(String name) {
		return Stream.concat(with(LockWay.class).stream(), with(CorrectProgram.class).stream())
			.filter((program) -> program.method.getName().equals(name))
			.findAny()
			.orElseThrow();
	}

	String row() {
		return this.method.getAnnotation(LockWay.class).value();
	}

	Kind kind() {
		LockWay way = this.method.getAnnotation(LockWay.class);
		return (way != null) ? way.kind() : Kind.LOCK;
	}

	boolean needsRole() {
		return kind() == Kind.ROLE || kind() == Kind.ROLE_AND_LOCK;
	}

	/** Calls the method through its proxy, and waits until its work has ended. */
	void run(Branch branch, String key, Runnable work) {
		ReflectionUtils.makeAccessible(this.method);
		Object result = ReflectionUtils.invokeMethod(this.method, branch.bean(this.method.getDeclaringClass()), key,
				work);
		if (result instanceof CompletionStage<?> stage) {
			stage.toCompletableFuture().join();
		}
		else if (result instanceof Mono<?> mono) {
			mono.block();
		}
	}

	/** Returns whether a message names this method, or a lambda in it. */
	boolean isNamedIn(String message) {
		return message.matches("(?s).*\\b" + this.method.getDeclaringClass().getSimpleName() + "\\.(lambda\\$)?"
				+ this.method.getName() + "\\b.*");
	}

	@Override
	public String toString() {
		return this.method.getDeclaringClass().getSimpleName() + "." + this.method.getName();
	}

}
