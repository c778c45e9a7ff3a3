package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;

import io.quorumlock.LockName;
import io.quorumlock.LockParts;
import io.quorumlock.LossCause;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.simulation.Fault;
import io.quorumlock.simulation.Plan;
import io.quorumlock.simulation.ReadWriteHistories;

/** Read-write locks with one rule broken, which the simulation must notice. */
public final class ReadWriteMutant extends ReadWriteHistories {

	private static final List<ReadWriteMutant> ALL = List
		.of(new ReadWriteMutant("a writer omits a seat", 0, new CrowdedSeats() {

			@Override
			List<LockName> seatsOfWriter(LockName lock) {
				return super.seatsOfWriter(lock).subList(1, LockParts.SEATS);
			}

		}), new ReadWriteMutant("a writer starts before it has the last seat", 0, new CrowdedSeats() {

			@Override
			boolean mayAskForLock(int missingSeats) {
				return missingSeats <= 1;
			}

			@Override
			boolean mayWrite(int missingSeats) {
				return missingSeats <= 1;
			}

		}), new ReadWriteMutant("a writer omits the lock itself", 21, new CrowdedSeats() {

			@Override
			LockName lockOfWriter(LockName lock) {
				return LockName.of("another-lock");
			}

		}), new ReadWriteMutant("a writer takes the lock itself before the seats", 3, new CrowdedSeats() {

			@Override
			boolean mayAskForLock(int missingSeats) {
				return true;
			}

		}), new ReadWriteMutant("a writer that gives up keeps its seats", 0, new CrowdedSeats() {

			@Override
			List<QuorumLease> toRelease(List<QuorumLease> seats, boolean begun) {
				return begun ? List.copyOf(seats) : List.of();
			}

		}), new ReadWriteMutant("a writer ignores a lost seat", 22, new CrowdedSeats() {

			@Override
			List<QuorumLease> vital(List<QuorumLease> seats) {
				return List.of();
			}

		}).amongStrayGrants(),
				new ReadWriteMutant("readers leave their seat before the last one has ended", 0, new CrowdedSeats() {

					@Override
					boolean mayLeave(int readers) {
						return readers <= 1;
					}

				}), new ReadWriteMutant("readers ignore the gate", 10, new CrowdedSeats() {

					@Override
					boolean seesWriter(Look look) {
						return false;
					}

				}), new ReadWriteMutant("readers rely on messages", 14, new CrowdedSeats() {

					@Override
					long openNanos() {
						return Duration.ofMinutes(1).toNanos();
					}

				}), new ReadWriteMutant("a line of writers starves the readers", 18, new CrowdedSeats() {

					@Override
					boolean overtakes(long gateToken, long lastWriter) {
						return false;
					}

				}), new ReadWriteMutant("readers overtake the same writer again and again", 14, new CrowdedSeats() {

					@Override
					boolean overtakes(long gateToken, long lastWriter) {
						return true;
					}

				}),
				new ReadWriteMutant("readers stay in a queue in which they are passed over", 22, new CrowdedSeats() {

					@Override
					boolean changesSeat(int writers) {
						return false;
					}

				}), new ReadWriteMutant("a writer that tries again starves the readers beside a slow reader", 22,
						new CrowdedSeats() {

							@Override
							boolean hasGivenUp(long gateToken, long lastWriter) {
								return false;
							}

						}),
				new ReadWriteMutant("readers enter beside a plain holder", 6, new CrowdedSeats() {

					@Override
					boolean seesHolder(Look look) {
						return false;
					}

				}), new ReadWriteMutant("readers share one maximum hold time", 2, new CrowdedSeats() {

					@Override
					void readerLost(QuorumLease seat) {
						seat.lose(LossCause.HELD_TOO_LONG);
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

	/** Chooses the histories in which one seat can be lost without the others. */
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
