package io.quorumlock.spring.datasource.legacy;

import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.jdbc.store.Dialect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LegacyConnectionSettingsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			POSTGRESQL | //db/shop | | | | [$user, public]
			POSTGRESQL | //db/shop?currentSchema=One,two&ssl=true | currentSchema=a | | | [one, two]
			POSTGRESQL | //db/shop?options=-c%20search_path%3Done | | | | [one]
			POSTGRESQL | //db/shop | currentSchema=a | | | [a]
			POSTGRESQL | //db/shop?currentSchema=one | | Two | | [Two]
			POSTGRESQL | //db/shop | | two | SET search_path TO "A b", c; set role d | [A b, c]
			POSTGRESQL | //db/shop | | | select set_config('search_path', 'a,b', false) | [a, b]
			POSTGRESQL | //db/shop | | two | set time zone 'UTC' | [two]
			MYSQL | //db:3306/shop?serverSslCert=//etc/cert | | | | [shop]
			MYSQL | //db/ | | | | []
			MARIADB | //db/shop | | mail | | [mail]
			MARIADB | //db/shop | | mail | use `my-shop` | [my-shop]
			H2 | mem:shop;SCHEMA=ONE;MODE=MySQL | | | | [ONE]
			""")
	void schemasInWhichTheCopyLooked(Dialect dialect, String url, String property, String set, String statement,
			String expected) {
		LegacyConnectionSettings copy = new LegacyConnectionSettings(url, null,
				Stream.of(property, url).filter(Objects::nonNull).toList(), set, set,
				Stream.ofNullable(statement).toList(), false);
		assertThat(copy.schemas(dialect, "\"$user\", public")).hasToString(expected);
	}

}
