/**
 * This package is internal and may change in any version.
 * <p>
 * Chooses the stores, connects to them and checks them when the application starts. Begin
 * with {@code StoreChoice}. Each kind of store joins through {@code StoreType} and
 * {@code StoreConnector}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.store;

import org.jspecify.annotations.NullMarked;
