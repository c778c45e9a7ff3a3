package io.quorumlock.quorum.link;

import java.util.List;
import java.util.function.Supplier;

import io.quorumlock.node.Declaration;
import io.quorumlock.simulation.MovingServerHistories;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.SimulatedRedisNode;
import io.quorumlock.simulation.SimulatedWitness;

/** The agreement on the servers with one rule left out. */
public final class ServerMutant extends MovingServerHistories {

	/** The engine of the releases, which declares nothing. */
	public static final ServerMutant RELEASED = instance("nothing is declared", new ServerAgreementRules() {
		@Override
		boolean applies(long guardMillis) {
			return false;
		}
	});

	private final String name;

	private final ServerAgreementRules rules;

	private final Supplier<SimulatedWitness> witnesses;

	private ServerMutant(String name, ServerAgreementRules rules, Supplier<SimulatedWitness> witnesses) {
		this.name = name;
		this.rules = rules;
		this.witnesses = witnesses;
	}

	/** Returns the mutants that a history with moving servers must catch. */
	public static List<ServerMutant> unsafe() {
		return List.of(RELEASED,
				instance("a disputed node votes beside a witness that has no rival", new ServerAgreementRules() {
					@Override
					boolean counts(boolean isDisputed) {
						return true;
					}
				}), instance("a node votes before the witness has answered", new ServerAgreementRules() {
					@Override
					boolean countsBeside(boolean hasConfirmed) {
						return true;
					}
				}), instance("a holder relies on a new server before its rivals know", new ServerAgreementRules() {
					@Override
					boolean countsRegrant(boolean rivalsHearInTime) {
						return true;
					}
				}), instance("a lost server is no longer declared", new ServerAgreementRules() {
					@Override
					long declaredAfterLossMillis(long guardMillis) {
						return 0;
					}
				}), instance("a former server is not declared", new ServerAgreementRules() {
					@Override
					boolean declaresFormer(boolean countsItsVotes) {
						return false;
					}
				}), instance("an instance withdraws although it keeps locks", new ServerAgreementRules() {
					@Override
					boolean withdraws(boolean keepsLocks) {
						return true;
					}
				}), instance("a renewal declares only to its own node", new ServerAgreementRules() {
					@Override
					boolean declaresToAll() {
						return false;
					}
				}), instance("a rival is forgotten when its witness is slow", new ServerAgreementRules() {
					@Override
					boolean forgets(Declaration.Rival rival, long sinceReportMillis) {
						return true;
					}
				}), instance("nobody looks the name up again", new ServerAgreementRules() {
					@Override
					boolean looksUpAgain() {
						return false;
					}
				}), instance("the state is copied to a disputed node", new ServerAgreementRules() {
					@Override
					boolean stopsCopying(boolean mayBeRunning) {
						return false;
					}
				}), witness("a declaration ends before the leases do", () -> new SimulatedWitness() {
					@Override
					protected long lasts(Declaration declaration) {
						return declaration.guardMillis() / 2;
					}
				}), witness("a late declaration replaces a newer one", () -> new SimulatedWitness() {
					@Override
					protected boolean replaces(Declaration received, Declaration stored) {
						return true;
					}
				}));
	}

	/** Returns the mutants that make an ordinary restart worse. */
	public static List<ServerMutant> slow() {
		return List.of(instance("a former server is declared for a whole guard", new ServerAgreementRules() {
			@Override
			boolean declaresFormer(boolean countsItsVotes) {
				return true;
			}
		}), instance("an instance never withdraws", new ServerAgreementRules() {
			@Override
			boolean withdraws(boolean keepsLocks) {
				return false;
			}
		}), instance("a rival outlasts its witness", new ServerAgreementRules() {
			@Override
			boolean forgets(Declaration.Rival rival, long sinceReportMillis) {
				return false;
			}
		}), instance("a dead rival stops the copying", new ServerAgreementRules() {
			@Override
			boolean stopsCopying(boolean mayBeRunning) {
				return true;
			}
		}), witness("a declaration outlasts the data of its witness", () -> new SimulatedWitness() {
			@Override
			protected boolean counts(long declaredIn, long incarnation) {
				return true;
			}
		}), witness("a dispute is not announced", () -> new SimulatedWitness() {
			@Override
			protected void announce(String identity, SimulatedNode node) {
			}
		}));
	}

	private static ServerMutant instance(String name, ServerAgreementRules rules) {
		return new ServerMutant(name, rules, SimulatedWitness::new);
	}

	private static ServerMutant witness(String name, Supplier<SimulatedWitness> witnesses) {
		return new ServerMutant(name, new ServerAgreementRules(), witnesses);
	}

	@Override
	protected ServerAgreementRules serverRules() {
		return this.rules;
	}

	@Override
	public SimulatedRedisNode node(int index, SimulatedClock clock) {
		SimulatedRedisNode node = super.node(index, clock);
		node.witness = this.witnesses.get();
		return node;
	}

	@Override
	public String toString() {
		return this.name;
	}

}
