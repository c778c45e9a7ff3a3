package com.example.service.none;

import com.example.service.Work;

import org.springframework.stereotype.Component;

/**
 * The method, without a lock.
 */
@Component
public class UnlockedWork implements Work {

	@Override
	public void run() {
	}

}
