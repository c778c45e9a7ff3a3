package io.quorumlock.spring.transaction;

import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;

/** Reads the {@code @Transactional} annotation of a locked method. */
final class DeclaredTransaction {

	private DeclaredTransaction() {
	}

	/**
	 * Returns the transaction that the method declares, or {@code null} if it declares
	 * none. The attributes that may contain placeholders are left empty.
	 */
	static @Nullable TransactionDefinition of(MethodCall call) {
		AnnotationTransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
		// A timeout with an unresolved placeholder would be refused
		attributes.setEmbeddedValueResolver((value) -> "");
		return attributes.getTransactionAttribute(call.method(), call.targetClass());
	}

}
