package io.quorumlock.time;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;

/**
 * Hides the library's own requests from the OpenTelemetry Java agent, which would make a
 * trace of every renewal and every poll. Without the agent, tasks run unchanged.
 * <p>
 * A hidden task runs in the context in which OpenTelemetry's exporters send their own
 * requests. The agent starts no span in that context, whatever the sampler is.
 * <p>
 * The agent passes a context on to every executor, so a hidden task must never run the
 * application's work or hand it to another thread. It may use the application's
 * connections. It may also hand work to the engine, because the engine runs all its tasks
 * with {@link #runOutside}.
 */
public final class TracingSuppression {

	/**
	 * The prefix of the agent's copy of the OpenTelemetry API on the boot class path. An
	 * application that uses the agent seldom has the API itself.
	 */
	private static final String API = "io.opentelemetry.javaagent.shaded.io.opentelemetry.";

	private static final @Nullable Agent AGENT = findAgent();

	private TracingSuppression() {
	}

	/** Returns a task that runs the given task without creating spans. */
	public static Runnable task(Runnable task) {
		Agent agent = AGENT;
		return (agent != null) ? () -> agent.runHidden(task) : task;
	}

	/**
	 * Runs a task that may reach the application. If this thread has the context of a
	 * hidden task, the task gets the context that was current before.
	 */
	static void runOutside(Runnable task) {
		if (AGENT != null) {
			AGENT.runOutside(task);
		}
		else {
			task.run();
		}
	}

	private static @Nullable Agent findAgent() {
		Class<?> context = find("context.Context");
		if (context == null) {
			return null;
		}
		try {
			return new Agent(context);
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			Loggers.get(TracingSuppression.class)
				.warn("The lock library does not know this version of the OpenTelemetry agent, so its own requests to "
						+ "the store will appear as traces. Locks are not affected. Please report this with the "
						+ "version of the agent ({})", ex.toString());
			return null;
		}
	}

	private static @Nullable Class<?> find(String name) {
		try {
			return Class.forName(API + name, false, null);
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return null;
		}
	}

	/** The agent's {@code Context} API, called by reflection. */
	private static final class Agent {

		/** Where the agent has had the only class used here that is not stable API. */
		private static final List<String> SUPPRESSORS = List.of("api.impl.InstrumentationUtil",
				"api.internal.InstrumentationUtil");

		private final Method current;

		private final Method get;

		private final Method with;

		private final Method makeCurrent;

		private final Method close;

		/** The key under which the context of a hidden task keeps the context before. */
		private final Object outerKey;

		/** A context in which the agent starts no span. */
		private final Object suppressing;

		Agent(Class<?> context) throws ReflectiveOperationException {
			Class<?> key = Class.forName(API + "context.ContextKey", false, null);
			this.current = context.getMethod("current");
			this.get = context.getMethod("get", key);
			this.with = context.getMethod("with", key, Object.class);
			this.makeCurrent = context.getMethod("makeCurrent");
			this.close = AutoCloseable.class.getMethod("close");
			this.outerKey = key.getMethod("named", String.class).invoke(null, "quorum-lock-outer-context");
			Method suppress = suppressor().getMethod("suppressInstrumentation", Runnable.class);
			AtomicReference<@Nullable Object> captured = new AtomicReference<>();
			Runnable capture = () -> captured.set(call(this.current, null));
			// Begin at the root, so that the span of this thread is not kept for ever
			runIn(context.getMethod("root").invoke(null), () -> call(suppress, null, capture));
			this.suppressing = Objects.requireNonNull(captured.get());
		}

		private static Class<?> suppressor() throws ClassNotFoundException {
			for (String name : SUPPRESSORS) {
				Class<?> found = find(name);
				if (found != null) {
					return found;
				}
			}
			throw new ClassNotFoundException(API + SUPPRESSORS.get(0));
		}

		void runHidden(Runnable task) {
			Object context = call(this.current, null);
			boolean isHidden = call(this.get, context, this.outerKey) != null;
			runIn(isHidden ? null : call(this.with, this.suppressing, this.outerKey, context), task);
		}

		void runOutside(Runnable task) {
			runIn(call(this.get, call(this.current, null), this.outerKey), task);
		}

		/** Runs a task in the given context, or in the current one if that is null. */
		private void runIn(@Nullable Object context, Runnable task) {
			Object scope = (context != null) ? call(this.makeCurrent, context) : null;
			try {
				task.run();
			}
			finally {
				if (scope != null) {
					call(this.close, scope);
				}
			}
		}

		private static @Nullable Object call(Method method, @Nullable Object target, @Nullable Object... arguments) {
			try {
				return method.invoke(target, arguments);
			}
			catch (ReflectiveOperationException ex) {
				throw new IllegalStateException("The OpenTelemetry agent failed in " + method.getName(), ex);
			}
		}

	}

}
