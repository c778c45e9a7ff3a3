package io.quorumlock.sample.orders;

import io.quorumlock.LeaseRequest;
import io.quorumlock.template.LockTemplate;

import org.springframework.stereotype.Service;

/**
 * Refills the stock, under the same lock as {@link OrderService}, but without an
 * annotation.
 */
@Service
public class Deliveries {

	private final LockTemplate locks;

	private final Stock stock;

	Deliveries(LockTemplate locks, Stock stock) {
		this.locks = locks;
		this.stock = stock;
	}

	/**
	 * Adds pieces of an article to the stock.
	 * @param article the article, which is the key of the lock
	 * @param pieces the number of pieces
	 */
	public void deliver(String article, long pieces) {
		this.locks.run(LeaseRequest.of("stock", article), () -> this.stock.put(article, pieces));
	}

}
