package io.quorumlock.sample.launcher;

import io.quorumlock.sample.launcher.LauncherSettings.Store;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PlatformAdvice}.
 */
class PlatformAdviceTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Windows 11          | amd64   | false | REDIS      | wsl --install
			Windows 11          | aarch64 | false | POSTGRESQL | wsl --install
			Windows Server 2022 | amd64   | false | MONGODB    | wsl --install
			Mac OS X            | aarch64 | false | REDIS      | brew install openssl@3
			Mac OS X            | x86_64  | false | REDIS      | is on the PATH
			Linux               | amd64   | true  | REDIS      | apk add redis
			Linux               | aarch64 | true  | REDIS      | apk add redis
			Linux               | aarch64 | false | REDIS      | is on the PATH
			Linux               | aarch64 | true  | POSTGRESQL | Leave out the option 'sample.store'
			Mac OS X            | aarch64 | false | POSTGRESQL | initdb has failed
			""")
	void saysInOneLineWhatToDo(String system, String architecture, boolean alpine, Store store, String expected) {
		assertThat(new PlatformAdvice(system, architecture, alpine).line(store, "initdb\nhas failed"))
			.contains(expected)
			.hasLineCount(1);
	}

}
