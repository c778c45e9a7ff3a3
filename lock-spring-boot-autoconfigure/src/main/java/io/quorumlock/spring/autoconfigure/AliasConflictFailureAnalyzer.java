package io.quorumlock.spring.autoconfigure;

import io.quorumlock.annotation.DistributedLock;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanDefinitionStoreException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.AnnotationConfigurationException;

/**
 * Explains an annotation that sets both {@code value} and its alias. It needs its own
 * analyzer because Spring refuses such an annotation during the component scan, before
 * this library inspects any method.
 */
class AliasConflictFailureAnalyzer extends AbstractFailureAnalyzer<AnnotationConfigurationException> {

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, AnnotationConfigurationException cause) {
		String message = String.valueOf(cause.getMessage());
		if (!message.contains("mirror values for annotation [" + DistributedLock.class.getPackageName())) {
			return null;
		}
		// The cause may name only the method, whereas the scan names the class file
		BeanDefinitionStoreException scan = findCause(rootFailure, BeanDefinitionStoreException.class);
		String place = (scan != null) ? " " + scan.getMessage() : "";
		return new FailureAnalysis(
				"An annotation sets both 'value' and its alias, the 'name' of a lock or the 'role'. " + message + place,
				"Set only one of them. If the lock differs from call to call, put that part into 'key'.", cause);
	}

}
