package io.quorumlock.spring.versions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.node.worker.WorkerNode;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The part of {@link CounterApplication} that uses the bookmarks of the cleanups, which
 * exist since version 1.0-rc1. It calls internal classes, because an application cannot
 * stop a cleanup at a certain page. Of the releases, only the one that is being recorded
 * has to run it.
 */
final class Bookmarks {

	/** The name after which the cleanup of unused names goes on. */
	static final String NEXT = "shop/held";

	/** The length of the recorded claim, which outlasts a test. */
	static final Duration CLAIM = Duration.ofDays(1);

	private Bookmarks() {
	}

	/** Claims the pass through the names, and leaves it unfinished. */
	static void leave(ApplicationContext context) {
		assertThat(claim(context, CLAIM)).isPresent();
		ask(context, (connection) -> {
			connection.moveBookmark(NEXT, CLAIM);
			return NEXT;
		});
	}

	/** Returns where the pass goes on, or nothing if another instance has claimed it. */
	static Optional<String> claim(ApplicationContext context, Duration claim) {
		return ask(context, (connection) -> connection.claimBookmark(claim));
	}

	private static <T> T ask(ApplicationContext context, WorkerNode.Question<T> question) {
		WorkerNode<?> node = (WorkerNode<?>) context.getBean(LeaseNodes.class).nodes().get(0);
		return node.ask(question).toCompletableFuture().join();
	}

	/**
	 * Sweeps two pages of a fence table with {@link OldFenceRows}. A sweep stores its
	 * place before each page, so the next instance goes on with the second page.
	 */
	static void beginSweep(String url) throws SQLException {
		FenceSweep sweep = new FenceSweep(new Fence("lock_"), null);
		try (Connection connection = DriverManager.getConnection(url)) {
			for (int page = 0; page < 2; page++) {
				assertThat(sweep.step(connection).state()).isEqualTo(FenceSweep.State.GOING_ON);
			}
		}
	}

}
