package io.quorumlock.simulation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.node.Mailbox;

/**
 * The mailbox of a simulated store, which all of its clients share. It counts the
 * requests of each client.
 */
public final class SimulatedCommandStore {

	private static final long ROUND_TRIP_NANOS = 1_000_000;

	private final World world;

	private final Map<String, View> views = new HashMap<>();

	private final Map<String, Stored<String>> notices = new TreeMap<>();

	private final List<Stored<Mailbox.Command>> commands = new ArrayList<>();

	public SimulatedCommandStore(World world) {
		this.world = world;
	}

	/**
	 * Returns the mailbox of a client.
	 * @param polls whether the client gets no messages
	 */
	Mailbox connect(String instance, SimulatedProcess process, boolean polls) {
		View view = new View(instance, process, polls);
		this.views.put(instance, view);
		return view;
	}

	/** Returns the times at which a client has sent its requests. */
	public List<Long> requestsOf(String instance) {
		return this.views.get(instance).requests;
	}

	/** Lets the requests of a client fail, or succeed again. */
	public void refuse(String instance, boolean refuses) {
		this.views.get(instance).refuses = refuses;
	}

	private record Stored<T>(String instance, T content, long savedAt) {
	}

	private final class View implements Mailbox {

		private final String instance;

		private final SimulatedProcess process;

		private final boolean polls;

		private final List<Long> requests = new ArrayList<>();

		private Set<String> kinds = Set.of();

		private boolean refuses;

		View(String instance, SimulatedProcess process, boolean polls) {
			this.instance = instance;
			this.process = process;
			this.polls = polls;
		}

		@Override
		public boolean isPolled() {
			return this.polls;
		}

		@Override
		public void advertise(Set<String> accepted) {
			this.kinds = accepted;
		}

		@Override
		public CompletionStage<Addressee> find(String other, String channel) {
			Map<String, View> all = SimulatedCommandStore.this.views;
			View view = all.get(other);
			return ask(() -> new Addressee((view != null && view.polls) ? view.kinds : null,
					all.values().stream().anyMatch((each) -> !each.polls)));
		}

		@Override
		public CompletionStage<?> saveCommand(String to, String id, String text) {
			return ask(() -> SimulatedCommandStore.this.commands
				.add(new Stored<>(to, new Command(id, text, Duration.ZERO), now())));
		}

		@Override
		public CompletionStage<?> saveNotice(String text) {
			return ask(() -> SimulatedCommandStore.this.notices.put(this.instance,
					new Stored<>(this.instance, text, now())));
		}

		@Override
		public CompletionStage<Mail> read(boolean withNotices) {
			return ask(() -> new Mail(
					SimulatedCommandStore.this.commands.stream()
						.filter((each) -> each.instance().equals(this.instance)
								&& age(each).compareTo(COMMAND_LIFETIME) < 0)
						.map((each) -> new Command(each.content().id(), each.content().text(), age(each)))
						.toList(),
					SimulatedCommandStore.this.notices.values()
						.stream()
						.filter((each) -> withNotices && !each.content().isEmpty()
								&& age(each).compareTo(NOTICE_LIFETIME) < 0)
						.map((each) -> new Notice(each.instance(), each.content(), age(each)))
						.toList()));
		}

		private Duration age(Stored<?> stored) {
			return Duration.ofNanos(now() - stored.savedAt());
		}

		private long now() {
			return SimulatedCommandStore.this.world.now();
		}

		private <T> CompletionStage<T> ask(Supplier<T> request) {
			this.requests.add(now());
			if (this.refuses) {
				return CompletableFuture.failedStage(new IOException("Refused"));
			}
			CompletableFuture<T> result = new CompletableFuture<>();
			SimulatedCommandStore.this.world.schedule(ROUND_TRIP_NANOS, () -> {
				T answer = request.get();
				this.process.deliver(() -> result.complete(answer));
			});
			return result;
		}

	}

}
