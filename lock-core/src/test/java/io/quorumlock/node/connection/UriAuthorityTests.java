package io.quorumlock.node.connection;

import java.net.URI;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link UriAuthority}. */
class UriAuthorityTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			redis://redis-1:6380                    |                  | redis-1           | 6380
			redis://[::1]                           |                  | [::1]             | -1
			redis://stack_redis1:6380/2             |                  | stack_redis1      | 6380
			redis://stack_redis1                    |                  | stack_redis1      | -1
			redis://stack_redis1:                   |                  | stack_redis1      | -1
			redis://stack_redis.1.9xk:1             |                  | stack_redis.1.9xk | 1
			redis://a_b:p1anted%40x@stack_redis1:1  | a_b:p1anted%40x  | stack_redis1      | 1
			""")
	void partsAreFound(String uri, String userInfo, String host, int port) {
		assertThat(UriAuthority.of(URI.create(uri))).isEqualTo(new UriAuthority(userInfo, host, port))
			.asString()
			.doesNotContain("p1anted");
	}

	@ParameterizedTest
	@ValueSource(strings = { "redis:///0", "redis:a_b", "redis://a_b:word", "redis://a_b..c", "redis://a@b@c_d",
			"redis://a_b@", "redis://a_b,c_d", "redis://1.2.3.999", "redis://a_b:12345678901" })
	void otherMistakesStayInvalid(String uri) {
		assertThat(UriAuthority.of(URI.create(uri))).isNull();
	}

}
