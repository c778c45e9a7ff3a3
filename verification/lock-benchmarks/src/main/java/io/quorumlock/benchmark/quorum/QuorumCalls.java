package io.quorumlock.benchmark.quorum;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Load;
import io.quorumlock.benchmark.load.LoadRunner;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The program of one contestant, whose threads lock orders on several Redis nodes. */
final class QuorumCalls {

	private QuorumCalls() {
	}

	/** Serves what {@link #task} returns. */
	public static void main(String[] arguments) {
		LoadRunner.serve((task) -> connect(Situation.valueOf(task.get(0)), Keys.valueOf(task.get(1)),
				Library.valueOf(task.get(2)), task.subList(3, task.size())));
	}

	static List<String> task(Situation situation, Keys keys, Library library, List<String> nodes) {
		return Stream.concat(Stream.of(situation.name(), keys.name(), library.name()), nodes.stream()).toList();
	}

	private static Load connect(Situation situation, Keys keys, Library library, List<String> nodes) {
		if (situation.isContended()) {
			return compete(Stream.generate(() -> start(nodes)).limit(situation.threads()).toList());
		}
		if (library == Library.QUORUM_LOCK) {
			ConfigurableApplicationContext context = start(nodes);
			return load(situation, keys, context.getBean(Payments.class)::pay, context::close);
		}
		LockClient client = library.connect(nodes);
		return load(situation, keys, (order) -> client.acquire("payments:" + order).run(), client::close);
	}

	private static Load compete(List<ConfigurableApplicationContext> instances) {
		List<Load.Caller> callers = instances.stream()
			.map((instance) -> instance.getBean(Payments.class))
			.map((payments) -> caller(payments::pay, (call) -> 0))
			.toList();
		return new Load(callers, Duration.ZERO, () -> instances.forEach(ConfigurableApplicationContext::close));
	}

	private static ConfigurableApplicationContext start(List<String> nodes) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.registerShutdownHook(false)
			.properties(Map.of("spring.application.name", "shop", "lock.nodes", String.join(",", nodes)))
			.run();
	}

	private static Load load(Situation situation, Keys keys, Payment payment, Runnable close) {
		int threads = situation.threads();
		List<Load.Caller> callers = IntStream.range(0, threads)
			.mapToObj((thread) -> caller(payment, (call) -> keys.of(call) * threads + thread))
			.toList();
		return new Load(callers, situation.pause(), close);
	}

	private static Load.Caller caller(Payment payment, LongUnaryOperator orders) {
		return (call) -> {
			try {
				payment.pay(orders.applyAsLong(call));
				return true;
			}
			catch (RuntimeException ex) {
				throw new Load.FailedCallException(ex);
			}
		};
	}

	/** Locks an order, and releases it. */
	private interface Payment {

		void pay(long orderId) throws InterruptedException;

	}

	/** The application, which has no database. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
	@Import(Payments.class)
	static class Application {

	}

}
