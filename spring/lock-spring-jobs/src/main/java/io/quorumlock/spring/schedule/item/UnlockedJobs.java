package io.quorumlock.spring.schedule.item;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Jobs} of an application whose locks are switched off: each instance runs all
 * items.
 */
public final class UnlockedJobs implements Jobs {

	@Override
	public <T> void forEach(String name, Collection<? extends T> items, int threads, Consumer<? super T> action) {
		runAll(items, action);
	}

	/**
	 * Runs an action for all items on this thread. If items fail, the others still run,
	 * and the first exception is thrown at the end.
	 */
	static <T> void runAll(Collection<? extends T> items, Consumer<? super T> action) {
		RuntimeException first = null;
		for (T item : items) {
			try {
				action.accept(item);
			}
			catch (RuntimeException ex) {
				if (first == null) {
					first = ex;
				}
				else if (first != ex) {
					first.addSuppressed(ex);
				}
			}
		}
		if (first != null) {
			throw first;
		}
	}

	@Override
	public List<String> pause(String job, @Nullable Instant until) {
		throw off();
	}

	@Override
	public void resume(String job) {
		throw off();
	}

	@Override
	public void run(String job) {
		throw off();
	}

	@Override
	public ScheduledRun runAndWait(String job, Duration timeout) {
		throw off();
	}

	private static IllegalStateException off() {
		return new IllegalStateException(
				"Jobs cannot be paused, resumed or run on request while locks are off. Set lock.enabled to true");
	}

}
