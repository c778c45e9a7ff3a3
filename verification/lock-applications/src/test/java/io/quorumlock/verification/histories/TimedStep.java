package io.quorumlock.verification.histories;

/**
 * A step of a history, with the times at which it was really taken. Starting an instance
 * or replacing a server takes much longer on a busy machine than on an idle one.
 *
 * @param action what the step has done
 * @param began when it began, on the clock of the {@link Event events}
 * @param ended when it was complete. A start is complete when the instance has connected
 */
record TimedStep(Action action, long began, long ended) {
}
