package com.example.shop;

import io.quorumlock.spring.autoconfigure.redis.LockCredentialsProvider;

import org.springframework.context.annotation.Bean;

/**
 * No configuration of the application: its nodes are in memory.
 */
class NodeConfiguration {

	// tag::credentials[]
	@Bean
	LockCredentialsProvider lockCredentials(Vault vault) {
		return (node) -> new LockCredentialsProvider.Credentials("lock", vault.passwordFor(node.host()));
	}
	// end::credentials[]

}
