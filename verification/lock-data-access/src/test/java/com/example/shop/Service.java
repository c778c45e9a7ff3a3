package com.example.shop;

import java.util.List;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Has each kind of {@link Call} once with a lock and once without. */
class Service {

	@Transactional
	public void transaction(Runnable work) {
		work.run();
	}

	@Transactional(readOnly = true)
	public void readOnlyTransaction(Runnable work) {
		work.run();
	}

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	public void newTransaction(Runnable work) {
		work.run();
	}

	@Transactional
	@DistributedLock(name = "shop", key = "#keys")
	public void lockedTransaction(List<Long> keys, Runnable work) {
		work.run();
	}

	@Transactional(readOnly = true)
	@DistributedLock(name = "shop", key = "#keys")
	public void lockedReadOnlyTransaction(List<Long> keys, Runnable work) {
		work.run();
	}

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	@DistributedLock(name = "shop", key = "#keys")
	public void lockedNewTransaction(List<Long> keys, Runnable work) {
		work.run();
	}

	@DistributedLock(name = "shop", key = "#keys")
	public void lockedWithoutTransaction(List<Long> keys, Runnable work) {
		work.run();
	}

}
