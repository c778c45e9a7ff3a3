package com.example.shop;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fencing.FencedRedis;
import io.quorumlock.spring.fencing.FencingTokenFilter;
import io.quorumlock.spring.fencing.FencingTokenInterceptor;

import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

/**
 * Writes to another service, and to Redis.
 */
class Parcels {

	private final RestClient warehouse;

	Parcels(RestClient.Builder builder, FencingTokenInterceptor fencingTokens) {
		this.warehouse = builder.baseUrl("https://warehouse").requestInterceptor(fencingTokens).build();
	}

	@DistributedLock(name = "parcels", key = "#order")
	void send(String order) {
		this.warehouse.post().uri("/parcels/{order}", order).retrieve().toBodilessEntity();
	}

	static class Warehouse {

		@Bean
		FencingTokenFilter fencingTokenFilter() {
			return new FencingTokenFilter();
		}

	}

	static class Prices {

		private final FencedRedis fencedRedis;

		Prices(FencedRedis fencedRedis) {
			this.fencedRedis = fencedRedis;
		}

		@DistributedLock(name = "prices", key = "#article")
		public void update(String article) {
			this.fencedRedis.set("price:" + article, compute(article));
		}

		private static String compute(String article) {
			return article;
		}

	}

}
