package io.awspring.cloud.sqs.annotation;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for the annotation of that name, which is recognized by its name alone. */
@Retention(RetentionPolicy.RUNTIME)
public @interface SqsListener {

}
