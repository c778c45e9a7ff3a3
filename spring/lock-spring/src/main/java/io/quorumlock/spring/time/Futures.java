package io.quorumlock.spring.time;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/** Combines, awaits and unwraps the futures with which the store answers. */
public final class Futures {

	private Futures() {
	}

	/** Starts a request for each of some values, and collects the answers. */
	public static <K, T> CompletableFuture<List<T>> all(List<K> values,
			Function<K, ? extends CompletionStage<T>> request) {
		List<CompletableFuture<T>> answers = values.stream()
			.map((value) -> request.apply(value).toCompletableFuture())
			.toList();
		return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
			.thenApply((done) -> answers.stream().map(Waits::join).toList());
	}

	/** Starts a request, and turns an exception that it throws into a failed future. */
	public static CompletableFuture<?> attempt(Supplier<? extends CompletionStage<?>> request) {
		try {
			return request.get().toCompletableFuture();
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Wraps a callback that sets the next timer of a series, so that the series does not
	 * {@linkplain TimeSource#reportLostTimers end unnoticed}.
	 */
	public static BiConsumer<@Nullable Object, @Nullable Throwable> settingTimers(TimeSource time,
			BiConsumer<@Nullable Object, @Nullable Throwable> callback) {
		return (answer, failure) -> {
			try {
				callback.accept(answer, failure);
			}
			catch (VirtualMachineError ex) {
				time.reportLostTimers(ex);
				throw ex;
			}
		};
	}

	/** Blocks until an answer is there, and throws its exception unwrapped. */
	public static <T> T await(CompletableFuture<T> answer) {
		try {
			return Waits.join(answer);
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	/** Returns the exception that a dependent future has wrapped. */
	public static Throwable cause(Throwable failure) {
		Throwable cause = failure.getCause();
		return (failure instanceof CompletionException && cause != null) ? cause : failure;
	}

}
