package io.quorumlock.spring.actuate.console;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.node.set.RegisteredInstance;
import io.quorumlock.spring.actuate.AgreementSource;

/**
 * What the console learns from the auto-configured store, rather than from the engine.
 *
 * @param products supplies what each node is, such as "PostgreSQL", by its name
 * @param instances asks the store for its instances
 * @param agreement asks the store whether they use the same nodes
 */
public record ConsoleStoreInfo(Supplier<Map<String, String>> products,
		Supplier<CompletableFuture<List<RegisteredInstance>>> instances, AgreementSource agreement) {
}
