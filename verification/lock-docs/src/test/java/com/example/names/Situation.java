package com.example.names;

import java.time.Duration;

import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;

/**
 * What happens to the servers and their names. Each situation ends with names that are
 * right, and then {@linkplain Site#awaitRecovery waits until all nodes vote again}.
 */
@RealTime
enum Situation {

	/**
	 * A server comes back at a new address. For three seconds, DNS still gives the old
	 * one, which another Redis has got. One instance connects there, and the others start
	 * later.
	 */
	STALE_ADDRESS {
		@Override
		void play(Site site, NamedNodes nodes) {
			nodes.spreadOverZones();
			site.start(0);
			site.holdLocks();
			RedisServer stranger = nodes.prepareEmptyServer();
			String formerAddress = nodes.server(0).host();
			nodes.server(0).restartAt(nodes.newAddress());
			stranger.restartAt(formerAddress);
			Site.pause(DNS_DELAY);
			site.await("the instance connects to the other Redis", () -> NamedNodes.hasClients(stranger));
			nodes.updateName(0);
			site.start(1, 2);
			// On a busy machine, the start alone can take longer than the recovery may
			site.awaitRecovery(System.nanoTime());
		}
	},

	/**
	 * A name is pointed at a new server while the old one runs, and only one instance
	 * reconnects.
	 */
	REPOINTED_NAME {
		@Override
		void play(Site site, NamedNodes nodes) {
			site.start(0);
			site.holdLocks();
			long connections = NamedNodes.lastConnection(nodes.server(0));
			site.start(1, 2);
			site.holdLocks();
			RedisServer former = nodes.replace(0);
			nodes.updateName(0);
			Site.pause(ShopApplication.CACHE_TIME.plus(NamedNodes.SHORT_TTL));
			// Until an instance reconnects, none of them has a reason to ask for the name
			NamedNodes.closeConnectionsUpTo(connections, former);
			site.awaitRecovery(System.nanoTime());
		}
	},

	/** The same, while each instance is nearer to one of the other two nodes. */
	REPOINTED_NAME_IN_ZONES {
		@Override
		void play(Site site, NamedNodes nodes) {
			nodes.spreadOverZones();
			REPOINTED_NAME.play(site, nodes);
		}
	},

	/**
	 * DNS gives one instance a new server, and keeps giving the others the old one.
	 * Health has to report that, and the new server must not get the saved state before
	 * it ends.
	 */
	DIFFERENT_ANSWERS {
		@Override
		void play(Site site, NamedNodes nodes) {
			nodes.spreadOverZones();
			site.start(0);
			site.holdLocks();
			long connections = NamedNodes.lastConnection(nodes.server(0));
			site.start(1, 2);
			site.holdLocks();
			site.saveState();
			RedisServer former = nodes.replace(0);
			nodes.updateNameForFirstInstance(0);
			Site.pause(ShopApplication.CACHE_TIME.plus(NamedNodes.SHORT_TTL));
			NamedNodes.closeConnectionsUpTo(connections, former);
			site.expectLastingConflict(nodes.server(0));
			long rightSince = nodes.updateName(0);
			if (site.awaitRecovery(rightSince)) {
				site.awaitSync(nodes.server(0), rightSince);
			}
		}
	},

	/** One server is down, and DNS does not answer for its name. */
	SILENT_NAME {
		@Override
		void play(Site site, NamedNodes nodes) {
			site.startAll();
			nodes.silenceName(2);
			Site.pause(ShopApplication.CACHE_TIME);
			nodes.server(2).kill();
			// The C library gives up after ten seconds, so a second look-up begins
			Site.pause(Duration.ofSeconds(14));
			nodes.server(2).restartAt(nodes.newAddress());
			site.awaitRecovery(nodes.updateName(2));
		}
	},

	/** A server comes back at a new address, while its record has Docker's long TTL. */
	LONG_TTL {
		@Override
		void play(Site site, NamedNodes nodes) {
			nodes.useTtl(Duration.ofSeconds(600));
			site.startAll();
			nodes.server(0).restartAt(nodes.newAddress());
			site.awaitRecovery(nodes.updateName(0));
		}
	},

	/**
	 * Two servers come back with each other's addresses, and DNS follows three seconds
	 * later. Then one of them restarts at a new address.
	 */
	SWAPPED_ADDRESSES {
		@Override
		void play(Site site, NamedNodes nodes) {
			site.startAll();
			site.withoutQuorum(() -> {
				String second = nodes.server(1).host();
				String third = nodes.server(2).host();
				nodes.server(2).kill();
				nodes.server(1).restartAt(third);
				nodes.server(2).restartAt(second);
				Site.pause(DNS_DELAY);
				nodes.updateName(1);
				site.awaitRecovery(nodes.updateName(2));
			});
			nodes.server(1).restartAt(nodes.newAddress());
			site.awaitRecovery(nodes.updateName(1));
		}
	},

	/** The names have an underscore, as under Docker Swarm, and one server moves. */
	UNDERSCORE {
		@Override
		String namePrefix() {
			return "stack_redis";
		}

		@Override
		void play(Site site, NamedNodes nodes) {
			site.startAll();
			nodes.server(0).restartAt(nodes.newAddress());
			site.awaitRecovery(nodes.updateName(0));
		}
	};

	private static final Duration DNS_DELAY = Duration.ofSeconds(3);

	/** Returns what precedes the number of a node in its host name. */
	String namePrefix() {
		return "redis-";
	}

	abstract void play(Site site, NamedNodes nodes);

}
