package io.quorumlock.spring.versions;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.node.Mailbox;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.testkit.Await;

import org.springframework.context.ApplicationContext;

/**
 * The part of {@link CounterApplication} that uses the mailbox, which exists since
 * version 1.0-rc2. It calls internal classes, because an application cannot leave a
 * command for an instance that has yet to start. Of the releases, only the one that is
 * being recorded has to run it.
 */
final class Letters {

	/** A text that has to be encoded, and that takes two rows. */
	static final String COMMAND = "greet" + " Zo\u00eb".repeat(30);

	private Letters() {
	}

	/** Leaves the notice of a candidate, and a command for the instance "present". */
	static void leave(ApplicationContext context) {
		Leadership leadership = context.getBean(LeaderElection.class).campaign(CounterApplication.ROLE);
		Await.until("it leads", leadership::isLeader);
		Await.sparinglyUntil("the notice is saved",
				() -> !ask(context, (mailbox) -> mailbox.read(true)).notices().isEmpty());
		ask(context, (mailbox) -> mailbox.saveCommand("present", "first", COMMAND));
	}

	static <T> T ask(ApplicationContext context, Function<Mailbox, CompletionStage<T>> request) {
		LeaseNodes nodes = context.getBean(LeaseNodes.class);
		return CompletableFuture.completedFuture(nodes.nodes().get(0).mailbox().orElseThrow())
			.thenComposeAsync(request, (task) -> nodes.timers().schedule(0, task))
			.join();
	}

}
