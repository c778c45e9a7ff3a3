package io.quorumlock.etcd.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import io.quorumlock.node.worker.WorkerNode;
import io.quorumlock.records.node.RecordStore.Write;

/**
 * What fits into one transaction of an etcd with its default limits.
 * <p>
 * {@code --max-txn-ops} allows 128 operations. etcd does not count all operations of a
 * request, but adds up the longest lists on the way from the outer transaction to each
 * nested one ({@code checkTxnRequest} in {@code v3rpc/key.go}). A long list is therefore
 * sent in parts, each of which is a nested transaction. Seven parts of 100 writes, with a
 * further transaction around each write, count as 7 + 100 + 1 operations. The request
 * remains one atomic transaction with one revision.
 */
final class TransactionLimits {

	/**
	 * The most keys in a request. It has room for the operations that the worker takes at
	 * once, their sessions and the incarnation marker.
	 */
	static final int MAX_KEYS = WorkerNode.MAX_OPERATIONS + 64;

	/**
	 * The most keys in a request without parts. The transaction around a write needs one
	 * operation. So few keys never exceed {@link #MAX_BYTES}.
	 */
	static final int MAX_PLAIN_KEYS = 127;

	static final int PART_SIZE = 100;

	/**
	 * The most bytes of keys and texts. The rest of the 1.5 MiB that
	 * {@code --max-request-bytes} allows is left for their framing.
	 */
	static final int MAX_BYTES = 1_500_000;

	private TransactionLimits() {
	}

	static boolean needsParts(int keys) {
		return keys > MAX_PLAIN_KEYS;
	}

	static <T> List<List<T>> parts(List<T> all) {
		return split(all, PART_SIZE);
	}

	static <T> List<List<T>> split(List<T> all, int size) {
		return IntStream.iterate(0, (from) -> from < all.size(), (from) -> from + size)
			.mapToObj((from) -> all.subList(from, Math.min(from + size, all.size())))
			.toList();
	}

	/**
	 * Returns whether a request may have too many bytes. A write names its key up to
	 * three times: to compare it, to change it, and to read it if it has changed.
	 */
	static boolean isTooLarge(String prefix, List<Write> writes, List<String> thenRead) {
		int prefixBytes = bytes(prefix + EtcdRequests.SEPARATOR);
		int total = 0;
		for (Write write : writes) {
			total += 3 * (prefixBytes + bytes(write.key())) + Objects.toString(write.text(), "").length();
		}
		for (String key : thenRead) {
			total += prefixBytes + bytes(key);
		}
		return total > MAX_BYTES;
	}

	private static int bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length;
	}

}
