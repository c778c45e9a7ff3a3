package com.example.guides;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;

@Service
public class BookingService {

	@DistributedLock(name = "seats", key = "#seat", waitTime = "2s", fallbackMethod = "seatIsBusy")
	public String book(String seat) {
		// Only one call for this seat runs at a time, on all instances together
		return "Booked seat " + seat;
	}

	String seatIsBusy(String seat, LockNotAcquiredException ex) {
		return "Somebody else is booking seat " + seat;
	}

}
