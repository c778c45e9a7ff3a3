package com.example.shop;

import com.example.exported.ExportedKey;
import com.example.opened.OpenedKey;
import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;

/** Prints the names of the locks for two keys. */
@Service
public class LockNames {

	@EventListener
	public void printAll(ApplicationStartedEvent event) {
		LockNames proxy = event.getApplicationContext().getBean(LockNames.class);
		proxy.print(new OpenedKey());
		proxy.print(new ExportedKey());
	}

	@DistributedLock(name = "keys", key = "#key")
	public void print(Object key) {
		System.out.println(Lease.current().lock());
	}

}
