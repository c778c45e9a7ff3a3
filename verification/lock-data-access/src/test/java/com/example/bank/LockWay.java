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

	/** The name of the way in the head of its published row. Ways can share a name. */
	String value();

	Kind kind() default Kind.LOCK;

	enum Kind {

		LOCK, ROLE, ROLE_AND_LOCK, ASYNCHRONOUS, SHEDLOCK

	}

}
