package io.quorumlock.spring.schedule.stored;

import java.util.function.Predicate;

/**
 * One action for an item. A method that passes an item to {@code forEach} twice, with
 * different actions, gives the item two steps.
 *
 * @param id identifies the step among the item's steps, in the same way on all instances
 */
public record ItemStep(Id id, Runnable action) {

	/**
	 * The identity of a step.
	 *
	 * @param position the number of steps that the same call of the method has passed for
	 * the item before this step
	 * @param site a digest of the place in the code that has called {@code forEach}
	 * @param repetition how many of the earlier steps came from the same place
	 */
	public record Id(int position, String site, int repetition) {

		/**
		 * The id for a run that version 0.3 has saved. That version has one step per
		 * item.
		 */
		static final Id OF_LEGACY_VERSION = new Id(0, "0", 0);

		static Id parse(String text) {
			String[] parts = text.split("\\.", 3);
			return new Id(Integer.parseInt(parts[0]), parts[1], Integer.parseInt(parts[2]));
		}

		/**
		 * Returns whether a step from another call of the method is the same as this
		 * step. The place in the code decides, because the other call may have found
		 * other items, which shifts the positions. If the other step's place is unknown
		 * here, it belongs to another build of the application, and the position decides.
		 */
		public boolean matches(Id other, Predicate<String> isKnownSite) {
			if (this.site.equals(other.site)) {
				return this.repetition == other.repetition;
			}
			return this.position == other.position && !isKnownSite.test(other.site);
		}

		String text() {
			return this.position + "." + this.site + "." + this.repetition;
		}

	}

}
