package io.quorumlock.spring.schedule;

import java.util.function.Predicate;

/**
 * One action for an item. A method that passes an item to {@code forEach} twice, with
 * different actions, gives it two steps.
 *
 * @param id tells the step from the item's other steps on all instances
 */
record ItemStep(Id id, Runnable action) {

	/**
	 * The identity of a step.
	 *
	 * @param position the number of steps that the item had before in the same call
	 * @param site a word for the place in the code that has called {@code forEach}
	 * @param repetition how many of those steps came from the same place
	 */
	record Id(int position, String site, int repetition) {

		/** The only step that version 0.3 knows. */
		static final Id OF_FORMER_VERSION = new Id(0, "0", 0);

		static Id parse(String text) {
			String[] parts = text.split("\\.", 3);
			return new Id(Integer.parseInt(parts[0]), parts[1], Integer.parseInt(parts[2]));
		}

		/**
		 * Whether a step that another call has passed is this one. The place in the code
		 * decides, because that call may have found other items. A place that is not
		 * known here belongs to another build of the application, and then the position
		 * decides.
		 */
		boolean matches(Id other, Predicate<String> isKnownSite) {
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
