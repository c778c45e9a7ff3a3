package io.quorumlock.etcd.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Receives the body of a response, as a whole or line by line. Unlike the subscribers of
 * the JDK, it limits how much it keeps in memory.
 */
final class ResponseBody implements BodySubscriber<String> {

	private final int maxBytes;

	private final @Nullable Predicate<String> lines;

	private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

	private final CompletableFuture<String> result = new CompletableFuture<>();

	private Flow.@Nullable Subscription subscription;

	/**
	 * Creates a subscriber.
	 * @param maxBytes the limit for the body, or for each line
	 * @param lines takes each line without blocking, and returns {@code false} if it has
	 * no room. If it is {@code null}, the lines stay in the body
	 */
	ResponseBody(int maxBytes, @Nullable Predicate<String> lines) {
		this.maxBytes = maxBytes;
		this.lines = lines;
	}

	@Override
	public void onSubscribe(Flow.Subscription subscription) {
		this.subscription = subscription;
		subscription.request(Long.MAX_VALUE);
	}

	@Override
	public void onNext(List<ByteBuffer> buffers) {
		for (ByteBuffer buffer : buffers) {
			byte[] bytes = new byte[buffer.remaining()];
			buffer.get(bytes);
			if (!this.result.isDone() && !take(bytes)) {
				onError(new IOException("The answer is too large"));
				if (this.subscription != null) {
					this.subscription.cancel();
				}
			}
		}
	}

	private boolean take(byte[] bytes) {
		int from = 0;
		for (int i = 0; this.lines != null && i < bytes.length; i++) {
			if (bytes[i] == '\n') {
				if (!keep(bytes, from, i) || !this.lines.test(this.pending.toString(StandardCharsets.UTF_8))) {
					return false;
				}
				this.pending.reset();
				from = i + 1;
			}
		}
		return keep(bytes, from, bytes.length);
	}

	private boolean keep(byte[] bytes, int from, int to) {
		if (to - from > this.maxBytes - this.pending.size()) {
			return false;
		}
		this.pending.write(bytes, from, to - from);
		return true;
	}

	@Override
	public void onError(Throwable failure) {
		this.result.completeExceptionally(failure);
	}

	@Override
	public void onComplete() {
		this.result.complete(this.pending.toString(StandardCharsets.UTF_8));
	}

	@Override
	public CompletionStage<String> getBody() {
		return this.result;
	}

}
