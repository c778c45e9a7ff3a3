package com.example.service.redisson;

import com.example.service.Work;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

import org.springframework.stereotype.Component;

/**
 * The method, locked by Redisson, which has no annotation.
 */
@Component
public class LockedWork implements Work {

	private final RedissonClient redisson;

	LockedWork(RedissonClient redisson) {
		this.redisson = redisson;
	}

	@Override
	public void run() {
		RLock lock = this.redisson.getLock("work");
		lock.lock();
		lock.unlock();
	}

}
