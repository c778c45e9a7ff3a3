package com.example.service.shedlock;

import com.example.service.Work;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.stereotype.Component;

/**
 * The method, locked by ShedLock.
 */
@Component
public class LockedWork implements Work {

	@Override
	@SchedulerLock(name = "work")
	public void run() {
	}

}
