package io.quorumlock.verification.jobs.chaos;

import io.quorumlock.node.LineCodec;

/**
 * What a pod has reported of a piece of work that has ended, with the due times that it
 * stands for. In milliseconds.
 */
record Period(String work, String pod, long first, long last, long begunAt, long heldUntil, long endedAt) {

	static final String PREFIX = "period ";

	static final String PERMIT = "permit";

	static final String PAUSE = "pause";

	static final String PAUSABLE = "pausable";

	static Period parse(String report) {
		return LineCodec.read(report.substring(PREFIX.length()), (fields) -> new Period(fields.next(), fields.next(),
				fields.number(), fields.number(), fields.number(), fields.number(), fields.number()));
	}

	String report() {
		return PREFIX + LineCodec.join(this.work, this.pod, this.first, this.last, this.begunAt, this.heldUntil,
				this.endedAt);
	}

}
