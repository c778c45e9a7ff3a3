package org.springframework.cloud.stream.function;

/** Stands in for the class by which Spring Cloud Stream is recognized. */
public final class FunctionConfiguration {

}
