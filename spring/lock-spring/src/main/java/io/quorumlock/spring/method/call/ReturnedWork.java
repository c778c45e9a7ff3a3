package io.quorumlock.spring.method.call;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ReactiveAdapterRegistry;

/**
 * The kinds of results that stand for work that is not done yet. Types of optional
 * libraries are recognized by their names.
 */
enum ReturnedWork {

	/** A lazy sequence, whose steps run when the caller reads it. */
	SEQUENCE,

	/**
	 * A function that the caller runs. Subtypes do not count, because they are usually
	 * values of the application.
	 */
	FUNCTION,

	/** A response of Spring MVC that another thread produces. */
	RESPONSE,

	/** A future or a publisher. */
	ASYNCHRONOUS;

	private static final String MVC = "org.springframework.web.servlet.mvc.method.annotation.";

	private static final Set<String> FUNCTIONS = Set.of("java.util.concurrent.Callable", "java.lang.Runnable",
			"java.util.function.Supplier", "kotlin.jvm.functions.Function0");

	private static final TypeNames RESPONSES = new TypeNames(
			"org.springframework.web.context.request.async.WebAsyncTask",
			"org.springframework.web.context.request.async.DeferredResult", MVC + "StreamingResponseBody",
			MVC + "ResponseBodyEmitter");

	private static final TypeNames SEQUENCES = new TypeNames(BaseStream.class.getName(), "kotlin.sequences.Sequence");

	/** Returns the kind of a type, or {@code null} if it is an ordinary value. */
	static @Nullable ReturnedWork of(Class<?> type) {
		if (FUNCTIONS.contains(type.getName())) {
			return FUNCTION;
		}
		if (SEQUENCES.include(type)) {
			return SEQUENCE;
		}
		if (RESPONSES.include(type)) {
			return RESPONSE;
		}
		return (CompletionStage.class.isAssignableFrom(type) || Future.class.isAssignableFrom(type)
				|| Flow.Publisher.class.isAssignableFrom(type) || type.getName().equals("kotlinx.coroutines.Job")
				|| ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null) ? ASYNCHRONOUS : null;
	}

	/** Returns the words that say when the work runs, up to the name of the event. */
	String problem() {
		return (this == SEQUENCE) ? "which is evaluated only after" : "whose work can run after";
	}

	String remedy() {
		return switch (this) {
			case SEQUENCE -> "Collect the elements inside the method, and return a List";
			case FUNCTION, RESPONSE -> "Move the annotation to a method of another bean that does the work, and call "
					+ "that method where the work runs, as in '() -> service.work()'. If only the preparation needs "
					+ "protection, move only that";
			case ASYNCHRONOUS -> "Let the method return one CompletableFuture, Mono or Flux that ends with the work, "
					+ "and declare that as its return type, such as Mono<ResponseEntity<T>> instead of "
					+ "ResponseEntity<Mono<T>>. Or move the annotation to such a method of another bean";
		};
	}

}
