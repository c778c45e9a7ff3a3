package io.quorumlock.benchmark.overload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Lets all stores stall, and then answer slowly, while all contestants make calls. */
final class SlowStore {

	static final String METHOD = """
			Each library has its default settings, holds one lock, and asks for new ones. First the store stalls
			five times, for 0.5 to 2 s, while ten calls arrive each second. Then every request takes 300 ms for 15
			s, while four calls arrive each second. Half of the calls to Quorum Lock have no wait time.

			A call has failed if it did not get its free lock, or if the release threw an exception. The time to
			recover runs from the end of the fault until a new call has ended successfully. The lock that was held
			meanwhile counts as lost if its library said so, or failed to release it. `SET NX PX` is never
			renewed, so it expires however fast the store is.
			""";

	static final List<String> COLUMNS = List.of("Library", "Failed calls during the stalls", "Failed calls at 300 ms",
			"Time to recover [s]", "Lock held meanwhile");

	private static final long[] STALL_MILLIS = { 2000, 500, 2000, 1000, 2000 };

	private final List<Entrant> entrants;

	private final List<DistantStore> stores;

	private final ExecutorService callers = Executors.newCachedThreadPool();

	SlowStore(List<Entrant> entrants) {
		this.entrants = entrants;
		this.stores = entrants.stream().map(Entrant::store).distinct().toList();
	}

	List<List<String>> run() throws Exception {
		List<Holder> holders = new ArrayList<>();
		for (Entrant entrant : this.entrants) {
			holders.add(new Holder(entrant.locks()));
		}
		List<Calls> inStalls = callEvery(100, this::stall);
		List<Calls> whileSlow = callEvery(250, this::delay);
		List<Future<String>> recoveries = this.callers.invokeAll(this.entrants.stream()
			.<Callable<String>>map((entrant) -> () -> Calls.recovery(entrant.locks()))
			.toList());
		this.callers.shutdown();
		this.callers.awaitTermination(2, TimeUnit.MINUTES);
		List<List<String>> rows = new ArrayList<>();
		for (int i = 0; i < this.entrants.size(); i++) {
			rows.add(List.of(this.entrants.get(i).title(), inStalls.get(i).failures(), whileSlow.get(i).failures(),
					recoveries.get(i).get(), holders.get(i).finish()));
		}
		return rows;
	}

	/** Calls arrive at a fixed rate, whether earlier ones have ended or not. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private List<Calls> callEvery(long millis, Fault fault) throws InterruptedException {
		List<Calls> all = this.entrants.stream().map((entrant) -> new Calls(entrant.locks())).toList();
		ScheduledExecutorService arrivals = Executors.newSingleThreadScheduledExecutor();
		arrivals.scheduleAtFixedRate(() -> all.forEach((calls) -> this.callers.execute(calls::make)), 0, millis,
				TimeUnit.MILLISECONDS);
		fault.happen();
		arrivals.shutdown();
		arrivals.awaitTermination(1, TimeUnit.MINUTES);
		return all;
	}

	private void stall() throws InterruptedException {
		for (long millis : STALL_MILLIS) {
			this.stores.forEach(DistantStore::stall);
			Thread.sleep(millis);
			this.stores.forEach(DistantStore::heal);
			Thread.sleep(2000);
		}
	}

	private void delay() throws InterruptedException {
		this.stores.forEach((store) -> store.setRoundTrip(Duration.ofMillis(300)));
		Thread.sleep(15_000);
		this.stores.forEach(DistantStore::heal);
	}

	private interface Fault {

		void happen() throws InterruptedException;

	}

}
