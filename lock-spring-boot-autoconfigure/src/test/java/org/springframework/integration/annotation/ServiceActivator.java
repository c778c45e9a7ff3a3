package org.springframework.integration.annotation;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for the annotation of Spring Integration. */
@Retention(RetentionPolicy.RUNTIME)
public @interface ServiceActivator {

}
