package com.example.bank;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

import io.quorumlock.spring.integration.QuorumLockRegistry;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.integration.aggregator.AggregatingMessageHandler;
import org.springframework.integration.aggregator.DefaultAggregatingMessageGroupProcessor;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.MessageBuilder;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The programs that use Spring Integration, which needs Spring Boot 4 here. */
@EnableIntegration
class RegistryWays {

	private static final String ROW = "Spring Integration's `LockRegistry`";

	private final QuorumLockRegistry registry;

	private final BeanFactory beans;

	private final TransactionTemplate transactions;

	RegistryWays(QuorumLockRegistry registry, BeanFactory beans, PlatformTransactionManager manager) {
		this.registry = registry;
		this.beans = beans;
		this.transactions = new TransactionTemplate(manager);
	}

	@LockWay(ROW)
	public void lock(String key, Runnable work) {
		Lock lock = this.registry.obtain(key);
		lock.lock();
		try {
			work.run();
		}
		finally {
			lock.unlock();
		}
	}

	@LockWay(ROW)
	public void executeLocked(String key, Runnable work) throws InterruptedException {
		this.registry.executeLocked(key, work::run);
	}

	/** An aggregator sends its result while it holds the lock of the group. */
	@CorrectProgram
	public void aggregator(String key, Runnable work) {
		AggregatingMessageHandler aggregator = new AggregatingMessageHandler(
				new DefaultAggregatingMessageGroupProcessor());
		aggregator.setLockRegistry(this.registry);
		aggregator.setBeanFactory(this.beans);
		aggregator.setOutputChannel((message, timeout) -> {
			work.run();
			return true;
		});
		aggregator.afterPropertiesSet();
		for (int part = 1; part <= 2; part++) {
			aggregator.handleMessage(MessageBuilder.withPayload(part).pushSequenceDetails(key, part, 2).build());
		}
	}

	@CorrectProgram
	public void aggregatorInTransaction(String key, Runnable work) {
		this.transactions.executeWithoutResult((status) -> aggregator(key, work));
	}

	/** The initiator calls its candidate on the thread that holds the lock. */
	@CorrectProgram
	public void leaderInitiator(String key, Runnable work) {
		CompletableFuture<Boolean> granted = new CompletableFuture<>();
		CompletableFuture<Boolean> revoked = new CompletableFuture<>();
		LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(this.registry,
				new DefaultCandidate("teller", key) {

					@Override
					public void onGranted(Context context) {
						try {
							work.run();
						}
						finally {
							granted.complete(true);
						}
					}

					@Override
					public void onRevoked(Context context) {
						revoked.complete(true);
					}

				});
		initiator.start();
		granted.join();
		initiator.destroy();
		revoked.join();
	}

}
