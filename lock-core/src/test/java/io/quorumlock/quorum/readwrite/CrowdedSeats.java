package io.quorumlock.quorum.readwrite;

/**
 * The rules of production, except that all instances begin with one of two seats. Real
 * instances meet on a seat by chance, but those of the simulation never would.
 */
public class CrowdedSeats extends ReadWriteRules {

	@Override
	int firstSeat(String instanceId) {
		return 1 + super.firstSeat(instanceId) % 2;
	}

}
