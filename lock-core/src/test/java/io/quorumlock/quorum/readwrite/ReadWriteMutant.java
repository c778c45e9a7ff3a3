package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;

import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.simulation.Fault;
import io.quorumlock.simulation.Plan;
import io.quorumlock.simulation.ReadWriteHistories;

/** Read-write locks with one rule broken, which the simulation must notice. */
public final class ReadWriteMutant extends ReadWriteHistories {

	private static final List<ReadWriteMutant> ALL = List
		.of(new ReadWriteMutant("a writer omits a reader slot", 0, new CrowdedReaderSlots() {

			@Override
			List<LockName> slotsOfWriter(LockName lock) {
				return super.slotsOfWriter(lock).subList(1, ReadWriteLockNames.READER_SLOTS);
			}

		}), new ReadWriteMutant("a writer starts before it has the last reader slot", 0, new CrowdedReaderSlots() {

			@Override
			boolean mayAskForLock(int missingSlots) {
				return missingSlots <= 1;
			}

			@Override
			boolean mayWrite(int missingSlots) {
				return missingSlots <= 1;
			}

		}), new ReadWriteMutant("a writer omits the lock itself", 21, new CrowdedReaderSlots() {

			@Override
			LockName lockOfWriter(LockName lock) {
				return LockName.of("another-lock");
			}

		}), new ReadWriteMutant("a writer takes the lock itself before the reader slots", 3, new CrowdedReaderSlots() {

			@Override
			boolean mayAskForLock(int missingSlots) {
				return true;
			}

		}), new ReadWriteMutant("a writer that gives up keeps its reader slots", 0, new CrowdedReaderSlots() {

			@Override
			List<QuorumLease> toRelease(List<QuorumLease> slots, boolean begun) {
				return begun ? List.copyOf(slots) : List.of();
			}

		}), new ReadWriteMutant("a writer ignores a lost reader slot", 22, new CrowdedReaderSlots() {

			@Override
			List<QuorumLease> vital(List<QuorumLease> slots) {
				return List.of();
			}

		}).amongStrayGrants(), new ReadWriteMutant("readers leave their slot before the last one has ended", 0,
				new CrowdedReaderSlots() {

					@Override
					boolean mayLeave(int readers) {
						return readers <= 1;
					}

				}), new ReadWriteMutant("readers ignore the gate", 10, new CrowdedReaderSlots() {

					@Override
					boolean seesWriter(ReadWritePoll poll) {
						return false;
					}

				}), new ReadWriteMutant("readers rely on messages", 14, new CrowdedReaderSlots() {

					@Override
					long openNanos() {
						return Duration.ofMinutes(1).toNanos();
					}

				}), new ReadWriteMutant("a line of writers starves the readers", 18, new CrowdedReaderSlots() {

					@Override
					boolean overtakes(long gateToken, long lastWriter) {
						return false;
					}

				}),
				new ReadWriteMutant("readers overtake the same writer again and again", 14, new CrowdedReaderSlots() {

					@Override
					boolean overtakes(long gateToken, long lastWriter) {
						return true;
					}

				}), new ReadWriteMutant("readers stay in a queue in which they are passed over", 22,
						new CrowdedReaderSlots() {

							@Override
							boolean changesSlot(int writers) {
								return false;
							}

						}),
				new ReadWriteMutant("a writer that tries again starves the readers beside a slow reader", 22,
						new CrowdedReaderSlots() {

							@Override
							boolean hasGivenUp(long gateToken, long lastWriter) {
								return false;
							}

						}),
				new ReadWriteMutant("readers enter beside a plain holder", 6, new CrowdedReaderSlots() {

					@Override
					boolean seesHolder(ReadWritePoll poll) {
						return false;
					}

				}), new ReadWriteMutant("readers share one maximum hold time", 2, new CrowdedReaderSlots() {

					@Override
					void readerLost(QuorumLease slot) {
						slot.lose(LossCause.HELD_TOO_LONG);
					}

				}));

	private final String name;

	private final long likelySeed;

	private final ReadWriteRules rules;

	private LongFunction<Plan> plans = super::plan;

	private ReadWriteMutant(String name, long likelySeed, ReadWriteRules rules) {
		this.name = name;
		this.likelySeed = likelySeed;
		this.rules = rules;
	}

	public static List<ReadWriteMutant> all() {
		return ALL;
	}

	/** Returns the seed of a history that has noticed this mutant before. */
	public long likelySeed() {
		return this.likelySeed;
	}

	/** Chooses the histories in which one slot can be lost without the others. */
	private ReadWriteMutant amongStrayGrants() {
		this.plans = (seed) -> Plan.of(8 * seed + 7).focused(3, 8, Fault.CUT);
		return this;
	}

	@Override
	public Plan plan(long seed) {
		return this.plans.apply(seed);
	}

	@Override
	protected ReadWriteRules readWriteRules() {
		return this.rules;
	}

	@Override
	public String toString() {
		return this.name;
	}

}
