package org.springframework.cloud.stream.function;

import java.util.Set;

/** Stands in for the bean that names the bindings of a function. */
public record BindableFunctionProxyFactory(String getFunctionDefinition, Set<String> getInputs) {

}
