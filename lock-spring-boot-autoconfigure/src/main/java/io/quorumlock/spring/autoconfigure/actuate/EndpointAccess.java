package io.quorumlock.spring.autoconfigure.actuate;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;

/** Tells whether an endpoint may carry out commands. */
final class EndpointAccess {

	private EndpointAccess() {
	}

	static boolean isUnrestricted(String id, ObjectProvider<EndpointAccessResolver> access) {
		EndpointAccessResolver resolver = access.getIfAvailable();
		return resolver != null && resolver.accessFor(EndpointId.of(id), Access.READ_ONLY) == Access.UNRESTRICTED;
	}

}
