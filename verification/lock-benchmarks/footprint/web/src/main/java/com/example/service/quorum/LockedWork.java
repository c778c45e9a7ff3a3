package com.example.service.quorum;

import com.example.service.Work;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.stereotype.Component;

/**
 * The method, locked by this library.
 */
@Component
public class LockedWork implements Work {

	@Override
	@DistributedLock("work")
	public void run() {
	}

}
