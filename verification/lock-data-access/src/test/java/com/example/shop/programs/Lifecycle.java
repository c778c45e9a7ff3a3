package com.example.shop.programs;

import com.example.shop.Topic;
import org.hibernate.Session;

/** Generates the steps that move entities into and out of the persistence context. */
record Lifecycle(Choices choose) {

	Step any() {
		Variable variable = this.choose.slot().owner();
		return switch (this.choose.below(14)) {
			case 0, 1 -> remove(variable);
			case 2, 3 -> merge(variable, false);
			case 4 -> merge(variable, true);
			case 5, 6 -> Step.of("detach(" + variable + ")",
					(run) -> run.with(variable, (entity) -> run.prices.detach(run.entities, entity)));
			case 7 -> clear(!this.choose.oneIn(3));
			case 8 -> Step.of("refresh(" + variable + ")",
					(run) -> run.with(variable, (entity) -> run.inTransaction(() -> run.entities.refresh(entity))));
			case 9 -> Step.of("setReadOnly(" + variable + ")",
					(run) -> run.with(variable, (entity) -> run.prices.setReadOnly(session(run), entity)));
			case 10 -> (this.choose.topic() == Topic.CARTS) ? filter(!this.choose.oneIn(3)) : flush();
			default -> flush();
		};
	}

	static Step flush() {
		return Step.of("flush()", (run) -> run.inTransaction(run.entities::flush));
	}

	static Step remove(Variable variable) {
		return Step.of("remove(" + variable + ")", (run) -> run.with(variable, (entity) -> {
			run.inTransaction(() -> run.entities.remove(entity));
			run.evictCollections();
		}));
	}

	private static Step merge(Variable variable, boolean detached) {
		return Step.of((detached ? "clear(), and " : "") + variable + " = merge(" + variable + ")",
				(run) -> run.with(variable, false, (entity) -> run.inTransaction(() -> {
					if (detached) {
						run.entities.clear();
						run.forgetVariables();
					}
					Object merged = run.entities.merge(entity);
					run.assign(variable, merged);
					run.prices.saved(merged);
				})));
	}

	private static Step clear(boolean forget) {
		return Step.of(forget ? "clear(), and forget all variables" : "clear()", (run) -> {
			run.entities.clear();
			if (forget) {
				run.forgetVariables();
			}
		});
	}

	private static Step filter(boolean enable) {
		return enable ? Step.of("enableFilter(open)", (run) -> session(run).enableFilter("open"))
				: Step.of("disableFilter(open)", (run) -> session(run).disableFilter("open"));
	}

	private static Session session(Run run) {
		return run.entities.unwrap(Session.class);
	}

}
