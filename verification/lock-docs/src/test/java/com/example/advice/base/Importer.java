package com.example.advice.base;

import java.util.function.BooleanSupplier;

import io.quorumlock.annotation.DistributedLock;

/** Has a locked method that a subclass in another package cannot override. */
public class Importer {

	@DistributedLock("imports")
	boolean load(BooleanSupplier work) {
		return work.getAsBoolean();
	}

	public static boolean call(Importer importer, BooleanSupplier work) {
		return importer.load(work);
	}

	/** A subclass in the same package. */
	public static class Neighbor extends Importer {

	}

	/** Makes the method protected. */
	public static class Opened extends Importer {

		@Override
		protected boolean load(BooleanSupplier work) {
			return work.getAsBoolean();
		}

	}

}
