package com.example.shop.programs;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.example.shop.Call;
import com.example.shop.Outcome;
import com.example.shop.Shop;
import jakarta.persistence.EntityManager;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionImplementor;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The variables of one run of a program. */
final class Run {

	final Site site;

	final Shop shop;

	final EntityManager entities;

	final Prices prices;

	private final Program program;

	private final boolean locking;

	private final Map<Variable, Object> variables = new LinkedHashMap<>();

	/** The first collection or mutable value that the program has got from each slot. */
	private final Map<Slot, Object> kept = new HashMap<>();

	/**
	 * The entities that were loaded when the last locked method began, in their order.
	 */
	private List<Variable> loadedAtLock = List.of();

	/** The entities to load after the other holder, instead of the former ones. */
	private List<Variable> toLoadAfresh;

	private boolean beforeOtherHolder;

	private int commits;

	private int mostCommits = Integer.MAX_VALUE;

	Run(Program program, boolean locking, Prices prices) {
		this.site = program.site();
		this.shop = this.site.shop();
		this.entities = this.shop.entities();
		this.program = program;
		this.locking = locking;
		this.prices = prices;
	}

	Outcome toEnd() {
		this.beforeOtherHolder = this.program.race();
		return this.shop.run(List.of(this.program.topic()), this.locking, () -> {
			execute(this.program.steps());
			if (!this.program.race()) {
				this.variables.forEach(this::seeWhatIsLoaded);
			}
		});
	}

	/** Runs the program until it has committed as many transactions as another run. */
	Outcome asFarAs(Run other) {
		this.mostCommits = other.commits;
		return toEnd();
	}

	/**
	 * Runs a race whose fresh persistence context has the entities that the refresh has
	 * left in another run, in the same order.
	 */
	Outcome withEntitiesOf(Run locked) {
		this.toLoadAfresh = locked.loadedAtLock;
		return toEnd();
	}

	void execute(List<Step> steps) {
		steps.forEach((step) -> step.action().accept(this, step.body()));
	}

	/**
	 * Runs work as a repository does, in the current transaction or in one of its own.
	 */
	void inTransaction(Runnable work) {
		call(Call.TRANSACTION, work);
	}

	void call(Call call, Runnable work) {
		invoke(call, work, (method) -> this.shop.call(call, method));
	}

	void callLocked(Call call, List<Long> keys, Runnable work) {
		invoke(call, () -> {
			if (this.program.race() && TransactionSynchronizationManager.hasResource(this.shop.factory())) {
				this.loadedAtLock = loaded();
			}
			work.run();
		}, (method) -> this.shop.callLocked(call, keys, method));
	}

	private void invoke(Call call, Runnable work, Consumer<Runnable> caller) {
		if (call == Call.NO_TRANSACTION) {
			caller.accept(work);
			return;
		}
		boolean begins = !TransactionSynchronizationManager.isActualTransactionActive();
		if (begins && this.commits == this.mostCommits) {
			throw new CancellationException();
		}
		caller.accept(() -> {
			this.site.enterTransactionalMethod();
			work.run();
		});
		this.commits += begins ? 1 : 0;
	}

	/** Lets another holder commit, after which the run without locks starts afresh. */
	void executeElsewhere(List<Step> steps) {
		this.beforeOtherHolder = false;
		Run other = new Run(this.program, false, Prices.ignored());
		String choice = this.site.choice();
		this.shop.elsewhere(() -> {
			try {
				this.site.with(choice, () -> other.inTransaction(() -> other.execute(steps)));
			}
			catch (RuntimeException ex) {
				this.shop.see("The other holder has rolled back");
			}
		});
		// The persistence context still returns the same objects, unless they are deleted
		this.variables.clear();
		this.kept.keySet().removeIf((slot) -> !this.locking || !slot.attribute().isCollection());
		if (!this.locking && this.site.setting().choosesTenantInMethod()) {
			inTransaction(this::loadAfresh);
		}
		else if (!this.locking) {
			loadAfresh();
		}
	}

	/**
	 * Keeps the order of the entities, because Hibernate cascades and flushes in that
	 * order.
	 */
	private void loadAfresh() {
		List<Variable> loaded = (this.toLoadAfresh != null) ? this.toLoadAfresh : loaded();
		this.entities.clear();
		loaded.forEach((each) -> this.entities.find(each.type(), each.id()));
	}

	private List<Variable> loaded() {
		var entries = this.entities.unwrap(SessionImplementor.class)
			.getPersistenceContext()
			.reentrantSafeEntityEntries();
		return Stream.of(entries)
			.map((each) -> new Variable(each.getKey().getClass(), (Long) each.getValue().getId()))
			.toList();
	}

	/**
	 * Does what an application has to do after a fetch of a part of a collection, or
	 * after the removal of an element alone. Hibernate's cache is wrong after both.
	 */
	void evictCollections() {
		this.shop.factory().unwrap(SessionFactory.class).getCache().evictCollectionData();
	}

	void assign(Variable variable, Object entity) {
		if (entity != null) {
			this.variables.put(variable, entity);
		}
	}

	void forgetVariables() {
		this.variables.clear();
		this.kept.clear();
	}

	/** Passes the entity if there is one. A new entity is persisted first. */
	void with(Variable variable, Consumer<Object> work) {
		with(variable, true, work);
	}

	void with(Variable variable, boolean persist, Consumer<Object> work) {
		if (!this.variables.containsKey(variable)) {
			assign(variable, this.entities.find(variable.type(), variable.id()));
		}
		if (!this.variables.containsKey(variable) && variable.isNew() && mayCreate()) {
			Object entity = variable.create();
			assign(variable, entity);
			this.prices.saved(entity);
			if (persist) {
				inTransaction(() -> this.entities.persist(entity));
			}
		}
		if (this.variables.containsKey(variable)) {
			work.accept(this.variables.get(variable));
		}
	}

	/** An uncommitted row would make the other holder wait for ever. */
	private boolean mayCreate() {
		return !this.beforeOtherHolder || !TransactionSynchronizationManager.isActualTransactionActive();
	}

	/**
	 * Passes the entity and its present value, or the value that the program has kept.
	 */
	void withValue(Slot slot, boolean useKept, BiConsumer<Object, Object> work) {
		with(slot.owner(), (entity) -> {
			Object value = slot.attribute().get(entity);
			if (value != null) {
				this.kept.putIfAbsent(slot, value);
			}
			work.accept(entity, useKept ? this.kept.get(slot) : value);
		});
	}

	/** Keeps the present value instead of the first one. */
	void keep(Slot slot) {
		withValue(slot, false, (entity, value) -> this.kept.put(slot, value));
	}

	void see(Slot slot, Object value) {
		this.shop.see(slot + " = " + Values.describe(slot.attribute(), value, !this.program.race()));
	}

	/** Reads what a view could still render after the persistence context is closed. */
	private void seeWhatIsLoaded(Variable variable, Object entity) {
		if (!Hibernate.isInitialized(entity)) {
			return;
		}
		for (Attribute attribute : Attribute.of(variable.type())) {
			Object value = attribute.get(entity);
			if (Hibernate.isInitialized(value)) {
				this.shop
					.see("finally " + new Slot(variable, attribute) + " = " + Values.describe(attribute, value, true));
			}
		}
	}

}
