package io.quorumlock.node.connection;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link AddressCacheCheck}. */
class AddressCacheCheckTests {

	private final Map<String, String> security = new HashMap<>();

	private final Map<String, String> system = new HashMap<>();

	@ParameterizedTest
	@CsvSource(textBlock = """
			   ,    , 0
			0  ,    , 0
			-1 ,    , 1
			-1 , 30 , 1
			   , -1 , 1
			30 , -1 , 0
			x  , -5 , 1
			""")
	void warnsOnceIfAddressesNeverExpire(String securityValue, String systemValue, int expected) {
		this.security.put("networkaddress.cache.ttl", securityValue);
		this.system.put("sun.net.inetaddr.ttl", systemValue);
		assertThat(warnings("127.0.0.1", "redis-1")).hasSize(expected)
			.allSatisfy((warning) -> assertThat(warning).contains("'redis-1'", "'networkaddress.cache.ttl'"));
	}

	@Test
	void warnsIfFailuresNeverExpire() {
		this.security.put("networkaddress.cache.negative.ttl", "-1");
		assertThat(warnings("redis-1")).singleElement().asString().contains("'networkaddress.cache.negative.ttl'");
	}

	@Test
	void addressesThatCannotChangeGetNoWarning() {
		this.security.put("networkaddress.cache.ttl", "-1");
		assertThat(warnings("127.0.0.1", "::1", "[::1]", "localhost")).isEmpty();
	}

	private List<String> warnings(String... hosts) {
		ListAppender<ILoggingEvent> entries = new ListAppender<>();
		entries.start();
		Logger logger = new LoggerContext().getLogger("cache");
		logger.addAppender(entries);
		AddressCacheCheck check = new AddressCacheCheck(this.security::get, this.system::get, logger);
		check.check(List.of(hosts));
		check.check(List.of(hosts));
		return entries.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

}
