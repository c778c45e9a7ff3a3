/**
 * Runs the released versions beside this one, and opens what they have stored. The
 * recorded stores contain the names of the classes that have jobs, so this package must
 * keep its name.
 */
package io.quorumlock.spring.versions;
