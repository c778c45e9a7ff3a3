package io.quorumlock.spring.schedule;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LeaseScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.InvalidAnnotationException;
import io.quorumlock.spring.method.call.BeanMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the scheduled methods that call {@link Jobs#forEach}, whose schedules are those
 * of the items.
 */
final class ItemMethods {

	private final ConfigurableListableBeanFactory beans;

	private final ScheduledRuns runs;

	private final Map<Method, JobState> known = new ConcurrentHashMap<>();

	ItemMethods(ConfigurableListableBeanFactory beans, ScheduledRuns runs) {
		this.beans = beans;
		this.runs = runs;
	}

	/**
	 * Before their first call, so that a nightly job can be paused by day, and is made up
	 * for after a start.
	 */
	void addThoseOf(String bean) {
		Object instance = this.beans.getSingleton(bean);
		if (instance != null) {
			ReflectionUtils.doWithMethods(ClassUtils.getUserClass(AopUtils.getTargetClass(instance)),
					(method) -> job(method),
					(method) -> isScheduled(method) && !hasLock(method) && callsForEach(method));
		}
	}

	/**
	 * The job for which this thread was called, {@code null} if it was called by hand or
	 * the method has a lock.
	 */
	@Nullable JobState ofCaller() {
		List<StackWalker.StackFrame> frames = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk(Stream::toList);
		if (!LeaseScope.all().isEmpty()
				|| frames.stream().map(StackWalker.StackFrame::getClassName).noneMatch(ItemMethods::isScheduler)) {
			return null;
		}
		Method scheduled = frames.stream()
			.filter((frame) -> frame.getDescriptor().startsWith("()"))
			.map((frame) -> ReflectionUtils.findMethod(ClassUtils.getUserClass(frame.getDeclaringClass()),
					frame.getMethodName()))
			.filter((method) -> method != null && isScheduled(method))
			.reduce((inner, outer) -> outer)
			.orElse(null);
		if (scheduled == null) {
			Assert.state(frames.stream()
				.noneMatch((frame) -> frame.getClassName().startsWith("org.springframework.scheduling.config.")),
					"forEach() cannot tell when its items are due. Call it in a plain method that is @Scheduled");
			return null;
		}
		return hasLock(scheduled) ? null : job(scheduled);
	}

	private static boolean isScheduler(String type) {
		return type.startsWith("org.springframework.scheduling.") || type.equals(BeanMethod.class.getName())
				|| type.equals(AsyncExecutionInterceptor.class.getName());
	}

	private static boolean isScheduled(Method method) {
		return !ScheduledJobReader.annotations(method).isEmpty();
	}

	private static boolean hasLock(Method method) {
		MergedAnnotations found = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
		return found.isPresent(DistributedLock.class) || found.isPresent(LeaderOnly.class)
				|| found.isPresent("net.javacrumbs.shedlock.spring.annotation.SchedulerLock");
	}

	private @Nullable JobState job(Method method) {
		return this.known.computeIfAbsent(method, this::add);
	}

	private @Nullable JobState add(Method method) {
		Class<?> type = method.getDeclaringClass();
		List<String> owners = Stream.of(this.beans.getSingletonNames()).filter((name) -> {
			Object bean = this.beans.getSingleton(name);
			return bean != null && type.isAssignableFrom(AopUtils.getTargetClass(bean));
		}).toList();
		if (owners.size() != 1 || ScheduledJobReader.isAsync(type, method)) {
			throw new InvalidAnnotationException(List.of(InvalidAnnotation.of(type, method,
					"it calls forEach(), but is @Async or does not belong to exactly one singleton",
					"Remove @Async, as forEach() returns at once, and give each bean a scheduled method of its own")));
		}
		ScheduledJob job = new ScheduledJobReader(new EmbeddedValueResolver(this.beans)).read(type, method,
				OnMissed.RUN, (mistake) -> {
					// Spring has accepted the schedule
				});
		if (job == null) {
			return null;
		}
		this.runs.add(job, null, new BeanMethod(owners.get(0), method));
		return this.runs.state(job);
	}

	/** Also through other methods of its class. */
	private static boolean callsForEach(Method method) {
		Class<?> type = method.getDeclaringClass();
		MultiValueMap<String, String> calls = new LinkedMultiValueMap<>();
		try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			new ClassReader(code).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
						String[] exceptions) {
					return callsOf((called) -> calls.add(Type.getInternalName(type) + "." + name + descriptor, called));
				}

			}, ClassReader.SKIP_DEBUG);
		}
		catch (IOException | IllegalArgumentException ex) {
			// It is found when it is called
		}
		Deque<String> reached = new ArrayDeque<>(
				List.of(Type.getInternalName(type) + "." + method.getName() + Type.getMethodDescriptor(method)));
		while (!reached.isEmpty() && !reached.element().startsWith(Type.getInternalName(Jobs.class) + ".forEach(")) {
			reached.addAll(Objects.requireNonNullElse(calls.remove(reached.remove()), List.of()));
		}
		return !reached.isEmpty();
	}

	private static MethodVisitor callsOf(Consumer<String> calls) {
		return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
				calls.accept(owner + "." + name + descriptor);
			}

		};
	}

}
