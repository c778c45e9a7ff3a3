package com.example.shop;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.mongodb.MongoLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;

final class Invoices {

	private Invoices() {
	}

	static int sendAlone() throws InterruptedException {
		try (QuorumLockManager locks = RedisLocks.connect("redis://one", "redis://two", "redis://three")) {
			return locks.execute(LeaseRequest.of("invoices"), (lease) -> send());
		}
	}

	static int sendAloneOnDatabase(DataSource dataSource) throws InterruptedException {
		try (QuorumLockManager locks = JdbcLocks.connect("billing", dataSource)) {
			return locks.execute(LeaseRequest.of("invoices"), (lease) -> send());
		}
	}

	static int sendAloneOnMongoDb() throws InterruptedException {
		try (QuorumLockManager locks = MongoLocks.connect("billing", "mongodb://db/shop")) {
			return locks.execute(LeaseRequest.of("invoices"), (lease) -> send());
		}
	}

	static int sendAloneOnEtcd(String password) throws InterruptedException {
		EtcdSettings etcd = EtcdSettings.of("https://etcd-1", "https://etcd-2", "https://etcd-3")
			.withUser("billing", password);
		try (QuorumLockManager locks = EtcdLocks.connect("billing", etcd)) {
			return locks.execute(LeaseRequest.of("invoices"), (lease) -> send());
		}
	}

	private static int send() {
		return 0;
	}

}
