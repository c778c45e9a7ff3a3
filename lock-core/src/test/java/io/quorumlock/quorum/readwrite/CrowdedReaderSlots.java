package io.quorumlock.quorum.readwrite;

/**
 * The rules of production, except that all instances begin with one of two slots. Real
 * instances meet on a slot by chance, but those of the simulation never would.
 */
public class CrowdedReaderSlots extends ReadWriteRules {

	@Override
	int firstSlot(String instanceId) {
		return 1 + super.firstSlot(instanceId) % 2;
	}

}
