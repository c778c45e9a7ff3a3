package io.quorumlock.node.connection;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ServerErrorSanitizerTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
			FATAL: role "app" does not exist                  | FATAL: role "app" does not exist
			Denied for 'app'@'10.0.0.1' (using password: YES) | Denied for 'app'@'10.0.0.1' (using password: YES)
			Can't write; the disk is full                     | Can't write; the disk is full
			database "shop;password=p1anted x" does not exist | database "..." does not exist
			Unknown database 'shop&password=p1anted x         | Unknown database '...'
			no such database: app:p1anted@shop                | no such database: ...
			Duplicate entry 'm.0123456789abcdef0123' for key  | Duplicate entry ... for key
			""")
	void onlyWordsAndPlainNamesAreKept(String message, String shown) {
		assertThat(ServerErrorSanitizer.of(message + "\nDetail: p1anted")).isEqualTo(shown);
	}

}
