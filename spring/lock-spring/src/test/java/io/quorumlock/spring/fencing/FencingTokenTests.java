package io.quorumlock.spring.fencing;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.reactive.function.client.ClientRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A holder writes to another service, and to Redis.
 */
class FencingTokenTests {

	private static final LockName LOCK = LockName.of("orders", List.of("42", "ä;/1"));

	private final FencingTokenInterceptor tokens = new FencingTokenInterceptor(FencingTokenTests::names);

	@Test
	void redisRefusesAFormerHolder() throws Exception {
		try (RedisServer server = RedisServer.shared()) {
			LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
			connections.start();
			StringRedisTemplate redis = new StringRedisTemplate(connections);
			FencedRedis fenced = new FencedRedis(redis);
			under(7, () -> set(fenced, "price", "7"));
			under(8, () -> set(fenced, "price", "8"));
			assertThatExceptionOfType(LeaseLostException.class)
				.isThrownBy(() -> under(7, () -> set(fenced, "price", "7")))
				.withMessageContaining("a later holder has set 'price'");
			assertThat(redis.opsForValue().get("price")).isEqualTo("8");
			FencingTokenFilter filter = new FencingTokenFilter(fenced::raise);
			assertThat(status(filter, "7;a")).isEqualTo(200);
			assertThat(status(filter, "8;a;b")).isEqualTo(200);
			assertThat(status(filter, "7;c;b")).isEqualTo(409);
			assertThat(status(filter, "7")).isEqualTo(400);
			assertThat(status(filter, "x;a")).isEqualTo(400);
			connections.destroy();
		}
	}

	@Test
	@Tag("slow")
	void fencesOutlastEvictionAndWorkForAnyKeyOfACluster() throws Exception {
		try (RedisServer server = RedisServer.startMember(true)) {
			LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
			connections.start();
			StringRedisTemplate redis = new StringRedisTemplate(connections);
			FencedRedis fenced = new FencedRedis(redis);
			Await.until("the cluster is up", () -> catchThrowable(() -> server.execute("EXISTS a")) == null);
			for (String key : List.of("price", "a}b", "a{b", "{}a", "{a}b")) {
				under(8, () -> set(fenced, key, "8"));
				server.execute("CONFIG SET maxmemory-policy volatile-lru");
				server.execute("CONFIG SET maxmemory 1");
				server.execute("CONFIG SET maxmemory 0");
				assertThatExceptionOfType(LeaseLostException.class)
					.isThrownBy(() -> under(7, () -> set(fenced, key, "7")));
			}
			// A week later, in which one of the two has had another holder
			redis.opsForZSet().add("lock:fences", "8 {price}:fence", 1);
			redis.opsForZSet().add("lock:fences", "7 {a}b:fence", 1);
			fenced.raise("new", new FencingToken(9));
			assertThat(redis.keys("*:fence")).containsExactlyInAnyOrder("{a}b:fence", "{new}:fence");
			connections.destroy();
		}
	}

	private static boolean set(FencedRedis fenced, String key, String value) {
		fenced.set(key, value);
		return true;
	}

	private static int status(FencingTokenFilter filter, String header) throws Exception {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.addHeader(FencingTokenHeader.NAME, header);
		MockHttpServletResponse response = new MockHttpServletResponse();
		filter.doFilter(request, response, new MockFilterChain());
		return response.getStatus();
	}

	@Test
	void webClientSendsTheTokenOfTheThreadOrOfThePublisher() {
		FencingTokenExchangeFilter filter = new FencingTokenExchangeFilter(this.tokens);
		AtomicReference<String> sent = new AtomicReference<>();
		Mono<Object> call = Mono.defer(
				() -> filter.filter(ClientRequest.create(HttpMethod.GET, URI.create("http://a")).build(), (request) -> {
					sent.set(request.headers().getFirst(FencingTokenHeader.NAME));
					return Mono.empty();
				}));
		call.block();
		assertThat(sent.get()).isNull();
		under(7, () -> call.blockOptional().isPresent());
		assertThat(FencingTokenHeader.parse(sent.get()))
			.isEqualTo(new FencingTokenHeader(new FencingToken(7), names(LOCK)));
		call.contextWrite((context) -> ReactiveLease.with(context, new SharedLease(this, lease(8)))).block();
		assertThat(sent.get()).startsWith("8;");
	}

	@Test
	void keysOfDifferentLeasesArriveWithTheirOwnTokens() throws Exception {
		Lease added = new FakeLease(LockName.of("orders", "4,3"), 9, null, (released) -> {
		});
		SharedLease both = ReentrantJoin
			.ofKeys(List.of(new SharedLease(this, lease(7))), this,
					LeaseRequest.of(LockName.of("orders", List.of("42", "4,3"))), List.of())
			.with(new SharedLease(this, added));
		HttpHeaders headers = new HttpHeaders();
		this.tokens.addTo(headers, both.lease());
		MockHttpServletRequest request = new MockHttpServletRequest();
		headers.forEach(request::addHeader);
		List<String> checked = new ArrayList<>();
		List<Lease> fenced = new ArrayList<>();
		new FencingTokenFilter((name, token) -> checked.add(token + " " + name)).doFilter(request,
				new MockHttpServletResponse(), (in, out) -> fenced.addAll(LeaseScope.all()));
		assertThat(checked).containsExactly("7 shop/orders/42", "7 shop/orders/ä;/1", "9 shop/orders/4,3");
		assertThat(fenced).extracting((lease) -> lease.fencingToken().value()).containsExactly(9L, 7L);
		assertThat(LeaseScope.all()).isEmpty();
	}

	@Test
	void writerSendsItsTokenAndAReaderSendsNone() {
		for (LockAccess access : List.of(LockAccess.EXCLUSIVE, LockAccess.SHARED)) {
			HttpHeaders headers = new HttpHeaders();
			this.tokens.addTo(headers, lease(access));
			assertThat(headers.getFirst(FencingTokenHeader.NAME) != null).isEqualTo(access == LockAccess.EXCLUSIVE);
		}
	}

	@Test
	void readerCannotSetAFencedValue() {
		FencedRedis fenced = new FencedRedis(new StringRedisTemplate());
		assertThatIllegalStateException()
			.isThrownBy(() -> under(lease(LockAccess.SHARED), () -> set(fenced, "price", "7")))
			.withMessageContaining("is held as SHARED, but fencing needs a single holder");
	}

	private static Lease lease(LockAccess access) {
		return new FakeLease(LockName.of("orders", "42"), 7, null, (released) -> {
		}) {

			@Override
			public LockAccess access() {
				return access;
			}

		};
	}

	private <T> T under(long token, Supplier<T> work) {
		return under(lease(token), work);
	}

	private <T> T under(Lease lease, Supplier<T> work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease));
		try (scope) {
			return work.get();
		}
	}

	private static List<String> names(LockName lock) {
		return lock.keys().stream().map((key) -> "shop/" + lock.name() + "/" + key).toList();
	}

	private static Lease lease(long token) {
		return new FakeLease(LOCK, token, null, (released) -> {
		});
	}

}
