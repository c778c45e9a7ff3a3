package com.example.shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Mailbox {

	private final LeaderElection election;

	private final BlockingQueue<String> outbox = new LinkedBlockingQueue<>();

	private final BlockingQueue<String> sent = new LinkedBlockingQueue<>();

	Mailbox(LeaderElection election) {
		this.election = election;
	}

	// tag::inbox[]
	@LeaderOnly("inbox")
	@Scheduled(fixedDelay = 5000)
	public void readInbox() {
		fetchNew().forEach(this::answer);
	}
	// end::inbox[]

	// tag::while-leading[]
	@LeaderOnly(role = "outbox", runOnGrant = true)
	public void sendMails() throws InterruptedException {
		while (this.election.leadership("outbox").isLeader()) {
			sendNext();
		}
	}
	// end::while-leading[]

	private BlockingQueue<String> fetchNew() {
		return new LinkedBlockingQueue<>();
	}

	private void answer(String mail) {
		this.outbox.add("Re: " + mail);
	}

	private void sendNext() throws InterruptedException {
		String mail = this.outbox.poll(100, TimeUnit.MILLISECONDS);
		if (mail != null) {
			this.sent.add(mail);
		}
	}

	void send(String mail) {
		this.outbox.add(mail);
	}

	BlockingQueue<String> sent() {
		return this.sent;
	}

}
