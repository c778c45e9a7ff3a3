package com.example.migrating;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the responses of an application that handles every exception, before and after
 * the migration.
 */
@RealTime
class HandlerRecipeTests extends RecipeSupport {

	@Test
	void takenLockGetsTheSameResponse() throws Exception {
		Orders orders = start("shop", Orders.class, FromAspect.RedissonAspect.class).getBean(Orders.class);
		Object original = orders.before(1, () -> post(new Before(), () -> orders.before(1, () -> DONE)));
		assertThat(original).asString().startsWith("409");
		assertThat(orders.after(1, () -> post(new After(), () -> orders.after(1, () -> DONE)))).isEqualTo(original);
	}

	@Test
	void lostLockAsksTheClientToCheckTheResult() {
		LockTemplate locks = locks(start("shop"));
		LeaseRequest request = LeaseRequest.of("orders").withMaxHold(Duration.ofSeconds(1));
		assertThat(post(new After(), () -> locks.execute(request, (lease) -> outlastLease()))).asString()
			.startsWith("409")
			.contains("Check the result");
	}

	@Test
	void unavailableStoreShowsNoAddress() {
		try (RedisServer server = RedisServer.start()) {
			server.letVote();
			Orders orders = start("shop", List.of("lock.nodes=" + server.uri()), Orders.class).getBean(Orders.class);
			server.kill();
			String address = ":" + server.port();
			assertThat(post(new Before(), () -> orders.after(1, () -> DONE))).asString().contains("500", address);
			assertThat(post(new After(), () -> orders.after(1, () -> DONE))).asString()
				.startsWith("503")
				.doesNotContain(address);
		}
	}

	private static Object post(Object advice, Callable<?> work) {
		return outcome(() -> {
			MockHttpServletResponse response = MockMvcBuilders.standaloneSetup(new Endpoint(work))
				.setControllerAdvice(advice)
				.build()
				.perform(MockMvcRequestBuilders.post("/pay"))
				.andReturn()
				.getResponse();
			return response.getStatus() + " " + response.getContentAsString();
		});
	}

	@RestController
	record Endpoint(Callable<?> work) {

		@PostMapping("/pay")
		Object pay() throws Exception {
			return this.work.call();
		}

	}

	@RestControllerAdvice
	static class Before {

		@ExceptionHandler
		ProblemDetail busy(BusyException ex) {
			return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "Try again later");
		}

		@ExceptionHandler
		ProblemDetail any(Exception ex) {
			return ProblemDetail.forStatusAndDetail(HttpStatus.INTERNAL_SERVER_ERROR, ex.getMessage());
		}

	}

	@RestControllerAdvice
	static class After extends Before {

		// tag::handlers-after[]
		@ExceptionHandler
		ProblemDetail taken(LockNotAcquiredException ex) {
			return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "Try again later");
		}

		@ExceptionHandler
		ProblemDetail unavailable(QuorumUnavailableException ex) {
			return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, "Try again later");
		}

		@ExceptionHandler
		ProblemDetail lost(LeaseLostException ex) {
			// The work may have been committed, so do not invite a retry
			return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "Check the result");
		}
		// end::handlers-after[]

	}

	static class Orders {

		@RedisLock(name = "orders")
		public Object before(long id, Callable<?> work) throws Exception {
			return work.call();
		}

		@DistributedLock(name = "orders", key = "#id", waitTime = "0s")
		public Object after(long id, Callable<?> work) throws Exception {
			return work.call();
		}

	}

}
