package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.RedisProcess;

/**
 * The rules of {@code witness-rules.lua} without its shortcuts.
 * {@code WitnessScriptTests} compares the two.
 */
public class SimulatedWitness {

	private final Map<String, Stored> declarations = new TreeMap<>();

	private final Set<String> disputed = new HashSet<>();

	final Answer answer(Declaration declaration, SimulatedNode node) {
		long incarnation = node.incarnation().startedAt();
		Stored own = this.declarations.get(declaration.id());
		if (own == null || replaces(declaration, own.declaration())) {
			own = new Stored(declaration, incarnation, node.nowMillis());
			this.declarations.put(declaration.id(), own);
		}
		List<Declaration.Rival> rivals = new ArrayList<>();
		for (Use use : uses(own, node).toList()) {
			String identity = use.process().identity();
			Use rival = this.declarations.values()
				.stream()
				.flatMap((other) -> uses(other, node))
				.filter((other) -> other.process().identity().equals(identity)
						&& !other.process().equals(use.process()))
				.min(Comparator.comparingLong(Use::silentMillis))
				.orElse(null);
			if (rival != null) {
				rivals.add(new Declaration.Rival(use.process(), rival.holder(), rival.silentMillis(),
						rival.remainingMillis()));
			}
			if ((rival != null) ? this.disputed.add(identity) : this.disputed.remove(identity)) {
				announce(identity, node);
			}
		}
		if (own.declaration().uses().isEmpty()) {
			this.declarations.remove(declaration.id());
		}
		return new Answer.Rivals(rivals);
	}

	private Stream<Use> uses(Stored stored, SimulatedNode node) {
		Declaration declaration = stored.declaration();
		return declaration.uses().stream().map((use) -> {
			long silent = use.silentMillis() + node.nowMillis() - stored.at();
			return new Use(use.process(), declaration.holder(), Math.max(0, silent), lasts(declaration) - silent);
		})
			// A time far ahead stems from a clock that has been set back
			.filter((use) -> use.remainingMillis() < 2 * lasts(declaration))
			.filter((use) -> use.remainingMillis() > 0 && counts(stored.incarnation(), node.incarnation().startedAt()));
	}

	protected boolean replaces(Declaration received, Declaration stored) {
		return received.number() > stored.number();
	}

	protected long lasts(Declaration declaration) {
		return declaration.guardMillis();
	}

	protected boolean counts(long declaredIn, long incarnation) {
		return declaredIn == incarnation;
	}

	protected void announce(String identity, SimulatedNode node) {
		node.publish(Declaration.CHANNEL, identity);
	}

	final void wipe() {
		this.declarations.clear();
		this.disputed.clear();
	}

	/** Returns a task that adds the present declarations again. */
	final Runnable snapshot() {
		Map<String, Stored> former = Map.copyOf(this.declarations);
		return () -> this.declarations.putAll(former);
	}

	private record Stored(Declaration declaration, long incarnation, long at) {
	}

	private record Use(RedisProcess process, String holder, long silentMillis, long remainingMillis) {
	}

}
