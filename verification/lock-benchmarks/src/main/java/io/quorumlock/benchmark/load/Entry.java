package io.quorumlock.benchmark.load;

import java.time.Duration;
import java.util.function.Function;

/**
 * A row of a table.
 *
 * @param label its name in the table
 * @param run runs one round of the given length
 */
public record Entry(String label, Function<Duration, Round> run) {

}
