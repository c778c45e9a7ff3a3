package org.springframework.cloud.stream.binder;

import org.springframework.context.Lifecycle;

/** Stands in for a binding of Spring Cloud Stream. */
public interface Binding extends Lifecycle {

	String getBindingName();

}
