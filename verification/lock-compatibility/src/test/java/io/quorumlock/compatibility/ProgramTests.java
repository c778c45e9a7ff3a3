package io.quorumlock.compatibility;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.quorumlock.FencingToken;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.event.ForcedReleaseRequested;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.spring.event.LockEventPublisher;
import io.quorumlock.spring.lock.BlockReason;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.spring.observation.LockObservationContext;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.TestLocksAutoConfiguration;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the programs in {@code com.example}, which were written for version 0.1,
 * behave as they did: compiled together with this version, and as class files that were
 * compiled with that one.
 */
@ParameterizedClass
@MethodSource("programs")
@ExtendWith(OutputCaptureExtension.class)
class ProgramTests {

	private static ConfigurableApplicationContext context;

	@Parameter
	private ClassLoader programs;

	static Stream<ClassLoader> programs() {
		return Stream.of(ProgramTests.class.getClassLoader(), new CompiledPrograms());
	}

	@BeforeParameterizedClassInvocation
	static void start(ClassLoader programs) throws ClassNotFoundException {
		Thread thread = Thread.currentThread();
		ClassLoader outer = thread.getContextClassLoader();
		thread.setContextClassLoader(programs);
		try {
			context = new SpringApplicationBuilder(programs.loadClass("com.example.shop.ShopApplication"),
					programs.loadClass("com.example.worker.Worker"), TestLocksAutoConfiguration.class)
				.properties("server.port=0")
				.run();
		}
		finally {
			thread.setContextClassLoader(outer);
		}
	}

	@AfterParameterizedClassInvocation
	static void stop() {
		context.close();
	}

	@AfterEach
	void reset() {
		context.getBean(TestLocks.class).reset();
	}

	@Test
	void workThatLosesItsLeaseIsInterruptedIfItSaysSo() {
		assertThat(isInterrupted("interrupted", () -> locks().lose("interrupted"))).isTrue();
		assertThat(isInterrupted("signalled", () -> locks().lose("signalled"))).isFalse();
	}

	@Test
	void workThatLosesItsRoleIsInterruptedUnlessItSaysOtherwise() {
		locks().lead("cancelled");
		assertThat(isInterrupted("cancelled", () -> locks().lose(LockName.ofRole("cancelled")))).isTrue();
		locks().lead("awaited");
		assertThat(isInterrupted("awaited", () -> locks().lose(LockName.ofRole("awaited")))).isFalse();
	}

	@Test
	void listenersOfLegacyTypesAreCalledOnce(CapturedOutput output) {
		// Closed once all events are published
		try (LockEventPublisher events = new LockEventPublisher(context, null, Ticker.system())) {
			events.onEvent(new NodeEvent.Restarted("node-1", Duration.ofSeconds(3)));
			events.onEvent(new ForcedReleaseRequested(LockName.of("orders"), new FencingToken(7), "one", "two"));
		}
		context.publishEvent(new LockWouldHaveBlocked(LockName.of("orders"), BlockReason.CONTENDED, null, "taken"));
		assertThat(output).containsOnlyOnce("reborn node-1 PT3S");
		assertThat(seen()).containsEntry("Restarted", 1)
			.containsEntry("ForceAsked", 1)
			.containsEntry("blockListener", 1);
	}

	@SuppressWarnings("unchecked")
	private Map<String, Integer> seen() {
		try {
			Class<?> listeners = this.programs.loadClass("com.example.shop.Listeners");
			return (Map<String, Integer>) ReflectionTestUtils.getField(listeners, "SEEN");
		}
		catch (ClassNotFoundException ex) {
			throw new AssertionError(ex);
		}
	}

	@Test
	void observationsHaveTheNamesOfTheProgram() {
		List<String> names = new CopyOnWriteArrayList<>();
		ObservationHandler<Observation.Context> handler = new ObservationHandler<>() {

			@Override
			public void onStop(Observation.Context observed) {
				names.add(observed.getName());
			}

			@Override
			public boolean supportsContext(Observation.Context observed) {
				return observed instanceof LockObservationContext;
			}

		};
		context.getBean(ObservationRegistry.class).observationConfig().observationHandler(handler);
		ReflectionTestUtils.invokeMethod(context.getBean("orderService"), "pay", "42");
		assertThat(names).containsOnly("shop.lock.method");
	}

	private boolean isInterrupted(String method, Runnable loss) {
		List<Boolean> interrupted = new ArrayList<>();
		Runnable work = () -> {
			loss.run();
			interrupted.add(Thread.currentThread().isInterrupted());
		};
		Object worker = context.getBean("worker");
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> ReflectionTestUtils.invokeMethod(worker, method, work));
		assertThat(interrupted).hasSize(1);
		return interrupted.get(0);
	}

	private static TestLocks locks() {
		return context.getBean(TestLocks.class);
	}

}
