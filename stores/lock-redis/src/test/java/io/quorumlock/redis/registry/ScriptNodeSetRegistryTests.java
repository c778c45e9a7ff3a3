package io.quorumlock.redis.registry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisNoScriptException;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the registry sends, and in which order, when the server drops its script.
 */
class ScriptNodeSetRegistryTests {

	private static final String IDENTITY = "0123456789abcdef";

	private final Connection connection = new Connection();

	private final ScriptNodeSetRegistry registry = new ScriptNodeSetRegistry(this.connection, IDENTITY,
			new RegisteredLockManager("shop", "one/0f", Duration.ofMinutes(1)));

	@BeforeEach
	void sendTheSource() {
		register(1);
		this.connection.answer(0);
	}

	@Test
	void laterCallsSendOnlyTheDigest() {
		CompletableFuture<RegisteredPeers> peers = register(1);
		this.connection.answer(1);
		assertThat(peers).isCompleted();
		assertThat(this.connection.sent).containsExactly("source 1", "digest 1");
	}

	@Test
	void callIsRepeatedWithTheSourceIfTheServerHasDroppedIt() {
		CompletableFuture<RegisteredPeers> peers = register(2);
		this.connection.lackScript(1);
		this.connection.answer(2);
		register(3);
		assertThat(peers).isCompleted();
		assertThat(this.connection.sent).containsExactly("source 1", "digest 2", "source 2", "digest 3");
	}

	@Test
	void repetitionDoesNotUndoAWithdrawal() {
		CompletableFuture<RegisteredPeers> peers = register(2);
		this.registry.withdraw();
		this.connection.lackScript(1);
		assertThat(peers).isCompletedExceptionally();
		assertThat(this.connection.sent).containsExactly("source 1", "digest 2", "remove", "remove");
	}

	@Test
	void repetitionDoesNotUndoANewerRegistration() {
		register(2);
		register(3);
		this.connection.lackScript(1);
		this.connection.lackScript(2);
		assertThat(this.connection.sent).containsExactly("source 1", "digest 2", "digest 3", "source 3");
	}

	@Test
	void otherFailureIsNotRepeated() {
		CompletableFuture<RegisteredPeers> peers = register(2);
		this.connection.answers.get(1).completeExceptionally(new RedisCommandExecutionException("OOM"));
		assertThat(peers).isCompletedExceptionally();
		assertThat(this.connection.sent).containsExactly("source 1", "digest 2");
	}

	/** The quorum tells the registrations apart. */
	private CompletableFuture<RegisteredPeers> register(int quorum) {
		return this.registry.register(IDENTITY, PeerNodeSet.of("one", "1", quorum, Map.of())).toCompletableFuture();
	}

	private static final class Connection implements ServerConnection {

		private final List<String> sent = new ArrayList<>();

		private final List<CompletableFuture<List<Object>>> answers = new ArrayList<>();

		void answer(int call) {
			this.answers.get(call).complete(List.of(IDENTITY));
		}

		void lackScript(int call) {
			this.answers.get(call).completeExceptionally(new RedisNoScriptException("NOSCRIPT"));
		}

		@Override
		public CompletionStage<List<Object>> evaluate(String script, String[] keys, String... arguments) {
			return call("source", arguments);
		}

		@Override
		public CompletionStage<List<Object>> evaluateCached(String digest, String[] keys, String... arguments) {
			return call("digest", arguments);
		}

		private CompletionStage<List<Object>> call(String form, String[] arguments) {
			this.sent.add(form + " " + PeerNodeSet.read(arguments[1], arguments[2]).quorum());
			CompletableFuture<List<Object>> answer = new CompletableFuture<>();
			this.answers.add(answer);
			return answer;
		}

		@Override
		public void remove(String key, String field) {
			this.sent.add("remove");
		}

		@Override
		public boolean usesRollCall() {
			return true;
		}

		@Override
		public void end(String reason) {
			this.sent.add("end");
		}

		@Override
		public void onEnd(Runnable callback) {
		}

	}

}
