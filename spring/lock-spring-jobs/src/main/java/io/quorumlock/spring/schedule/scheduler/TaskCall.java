package io.quorumlock.spring.schedule.scheduler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * One call of a task by its scheduler. While the call lasts, it is bound to the
 * scheduler's thread. That is how an interceptor tells a scheduled call from a call by
 * application code. Only the scheduler's thread may change it.
 */
public final class TaskCall {

	private static final ThreadLocal<@Nullable TaskCall> CURRENT = new ThreadLocal<>();

	private final TaskHandle handle;

	private final TaskCallReason reason;

	private final Thread thread = Thread.currentThread();

	private final Map<Object, Object> attachments = new HashMap<>();

	private final List<Consumer<@Nullable Throwable>> endings = new ArrayList<>();

	private boolean skipped;

	TaskCall(TaskHandle handle, TaskCallReason reason) {
		this.handle = handle;
		this.reason = reason;
	}

	/** Returns the call that runs on this thread, or {@code null} if there is none. */
	public static @Nullable TaskCall current() {
		return CURRENT.get();
	}

	public TaskHandle handle() {
		return this.handle;
	}

	/** Whether Spring runs the task only once. Such a task is not a job. */
	public boolean isOneTime() {
		return this.handle.timing().kind() == TaskTiming.Kind.ONCE;
	}

	public TaskCallReason reason() {
		return this.reason;
	}

	/** Whether the caller is on the thread that the scheduler has given to this call. */
	public boolean isOnThread() {
		return Thread.currentThread() == this.thread;
	}

	/** Returns what is attached to this call under a key, and creates it if necessary. */
	public <T> T attachment(Object key, Class<T> type, Supplier<T> factory) {
		Object attached = this.attachments.get(key);
		if (attached == null) {
			attached = factory.get();
			this.attachments.put(key, attached);
		}
		return type.cast(attached);
	}

	/** Runs an action when the task ends, with its exception if it throws one. */
	public void onEnd(Consumer<@Nullable Throwable> ending) {
		this.endings.add(ending);
	}

	/**
	 * Keeps the task from running. This only has an effect in a listener that was
	 * registered with {@link TaskSchedulerDecorator#onCall}.
	 */
	public void skip() {
		this.skipped = true;
	}

	void run(Consumer<TaskCall> beginning, Runnable task) {
		TaskCall outer = CURRENT.get();
		CURRENT.set(this);
		Throwable failure = null;
		try {
			beginning.accept(this);
			if (!this.skipped) {
				task.run();
			}
		}
		catch (Throwable ex) {
			failure = ex;
			throw ex;
		}
		finally {
			CURRENT.set(outer);
			end(0, failure);
		}
	}

	/** Runs the endings from an index on, even if one of them throws. */
	private void end(int index, @Nullable Throwable failure) {
		if (index < this.endings.size()) {
			try {
				this.endings.get(index).accept(failure);
			}
			finally {
				end(index + 1, failure);
			}
		}
	}

}
