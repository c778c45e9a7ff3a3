package io.quorumlock.spring.autoconfigure.aot;

import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Registers the hints of each {@link StoreType}. */
class StoreRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		for (StoreType type : StoreTypes.load(loader).all()) {
			type.requiredClasses().forEach((name) -> hints.reflection().registerTypeIfPresent(loader, name));
			type.registerHints(hints, loader);
		}
	}

}
