package com.example.advice;

import java.util.concurrent.CompletableFuture;

import com.example.advice.WovenAsyncTests.Mailer;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.scheduling.annotation.Async;

/** The class that {@link WovenAsyncTests} weaves. */
public class WovenMailer implements Mailer {

	@Override
	@Async
	@DistributedLock("mail")
	public void send(Runnable work) {
		work.run();
	}

	@Override
	@Async
	@DistributedLock("mail")
	public CompletableFuture<Void> sendAndReport(Runnable work) {
		work.run();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	@Async
	public void later(Runnable work) {
		work.run();
	}

}
