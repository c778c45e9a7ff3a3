package com.example.bank;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that runs some work under a lock, in one of the ways that the manual
 * offers. Its parameters are the key of the lock and the work.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface LockWay {

	/** The head of the way's row in the published table. Ways can share a row. */
	String value();

	Kind kind() default Kind.LOCK;

	enum Kind {

		LOCK, ROLE, ROLE_AND_LOCK, ASYNCHRONOUS, SHEDLOCK

	}

}
