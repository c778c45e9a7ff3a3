package io.quorumlock.spring.schedule.polling;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The jobs that share their meters and their warnings. The dynamic jobs of one name form
 * a group, so that a thousand keys cause neither a thousand meters nor a thousand
 * warnings. Any other job has a group to itself.
 *
 * @param name the tag of the meters
 * @param failing whether a problem has been logged since the last success
 */
record JobGroup(String name, AtomicBoolean failing) {

	JobGroup(String name) {
		this(name, new AtomicBoolean());
	}

}
