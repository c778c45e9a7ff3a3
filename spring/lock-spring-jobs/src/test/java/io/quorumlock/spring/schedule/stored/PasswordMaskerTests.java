package io.quorumlock.spring.schedule.stored;

import java.time.Instant;
import java.util.List;
import java.util.Random;

import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the error of a job is saved and shown without passwords. */
class PasswordMaskerTests {

	@ParameterizedTest(name = "{index}")
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			Cannot reach redis://ann:p1anted@host:6379/0 today | Cannot reach redis://******@host:6379/0 today
			redis://:p1anted@host                              | redis://******@host
			https://token@git.example/repo                     | https://******@git.example/repo
			Illegal URI amqp://ann:p/w@x#y@host                | Illegal URI amqp://******@host
			ftp://ann:1234@host                                | ftp://******@host
			redis://one:6379,redis://ann:p1anted@two           | redis://one:6379,redis://******@two
			sftp://ann@corp.com:p/w@host/                      | sftp://******@host/
			amqp://ann:p w@host/                               | amqp://******@host/
			jdbc:sqlserver://db;password=p1anted w;user=ann    | jdbc:sqlserver://db;password=******;user=ann
			jdbc:mysql://db/a?password1=p;w                    | jdbc:mysql://db/a?password1=******
			jdbc:oracle:thin:ann/"p@w"@db                      | jdbc:oracle:thin:******@db
			client_secret: pw                                  | client_secret: ******
			invalid header value: "Bearer pw1                  | invalid header value: "Bearer ******
			jdbc:postgresql://db/a?password=p1anted&ssl=true   | jdbc:postgresql://db/a?password=******&ssl=true
			jdbc:sqlserver://db:1433;PWD={p;w};user=ann        | jdbc:sqlserver://db:1433;PWD={******};user=ann
			jdbc:oracle:thin:ann/pw@db:1521                    | jdbc:oracle:thin:******@db:1521
			host=db sslpassword='p1anted w' user=ann           | host=db sslpassword='******' user=ann
			400: {"user":"ann","password":"p\\"w"}             | 400: {"user":"ann","password":"******"}
			{"client_secret": "pw"}                            | {"client_secret": "******"}
			GET /a?access_token=pw&api-key=pw                  | GET /a?access_token=******&api-key=******
			Authorization: Bearer pw                           | Authorization: Bearer ******
			""")
	void passwordIsMasked(String message, String shown) {
		assertThat(PasswordMasker.mask(message)).isEqualTo(shown);
	}

	@ParameterizedTest
	@ValueSource(strings = { "I/O error on GET request for \"http://localhost:8080/users/ann@example.com\": refused",
			"Connection to jdbc:postgresql://db:5432, or to redis://[::1]:6379 failed", "file:///C:/reports/a.csv",
			"Access denied for user 'ann'@'db' (using password: YES)", "Unexpected token: END_OBJECT",
			"password authentication failed for user \"ann\"", "Cannot reach https://partner.example: timeout",
			"jdbc:postgres://localhost:${DB_PORT}/orders", "file://C:\\data\\in.csv", "password: must not be blank",
			"GET http://a/x?next=http://b/y&mail=bob@example.com", "fencing token=42", "Bearer token has expired" })
	void otherTextStays(String message) {
		assertThat(PasswordMasker.mask(message)).isEqualTo(message);
	}

	@Test
	void errorOfAnEarlierVersionIsMaskedWhenItIsRead() {
		HistoryEntry entry = HistoryEntry.read(new HistoryEntry(Instant.EPOCH, Instant.EPOCH, "pod-1", null,
				HistoryEntry.Outcome.FAILED, "redis://USER@host")
			.text()
			.replace("******", "ann:pw"));
		assertThat(entry.error()).isEqualTo("redis://******@host");
	}

	@Test
	void errorIsMaskedWhenARunEndsWithIt() {
		HistoryEntry begun = HistoryEntry
			.begun(new SavedRun(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, null, "pod-1"), null);
		assertThat(begun.ended(null, HistoryEntry.Outcome.FAILED, "redis://ann:p1anted@host\nsecond line").error())
			.isEqualTo("redis://******@host");
	}

	@Test
	void failureWhoseMessageOverflowsTheStackIsDescribedByItsClass() {
		assertThat(HistoryEntry.describe(new IllegalStateException() {

			@Override
			public String getMessage() {
				throw new StackOverflowError();
			}

		})).startsWith(getClass().getSimpleName()).doesNotContain(":");
	}

	/** The message may be cut anywhere, and both an exception and its cause are shown. */
	@Test
	@OpenEnded
	void noPartOfAPasswordIsDescribed() {
		Random random = new Random(Cases.seed());
		List<String> forms = List.of("redis://ann:p1anted%s@host", "https://%s@host/a", "db?password=p1anted%s&a=b",
				"pwd: %s");
		for (int i = 0; i < Cases.count(1000, 100_000); i++) {
			String message = "x".repeat(random.nextInt(200)) + " "
					+ forms.get(random.nextInt(forms.size())).formatted("Q".repeat(1 + random.nextInt(300)));
			Throwable failure = new IllegalStateException(message,
					random.nextBoolean() ? new IllegalArgumentException(message) : null);
			assertThat(HistoryEntry.describe(failure)).doesNotContain("Q");
		}
	}

	@Test
	void errorThatIsCutWithinASentenceIsReadUnchanged() {
		for (int length = 150; length < 210; length++) {
			String saved = HistoryEntry.errorLine("x".repeat(length) + " password: must not be blank");
			assertThat(HistoryEntry.errorLine(saved)).isEqualTo(saved);
		}
	}

	@Test
	@OpenEnded
	void savedErrorIsReadUnchanged() {
		Random random = new Random(Cases.seed());
		List<String> parts = List.of("://", "@", ":", "/", " ", "=", "password", "token", "\"", "'", "{", "}", "&", "a",
				"12", "$1", "\\", "x".repeat(40));
		for (int i = 0; i < Cases.count(5000, 500_000); i++) {
			StringBuilder message = new StringBuilder("a");
			random.ints(random.nextInt(30), 0, parts.size()).mapToObj(parts::get).forEach(message::append);
			String saved = HistoryEntry.errorLine(message.toString());
			assertThat(HistoryEntry.errorLine(saved)).as("%s", message).isEqualTo(saved);
		}
	}

}
