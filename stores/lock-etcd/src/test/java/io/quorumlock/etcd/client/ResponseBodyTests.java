package io.quorumlock.etcd.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;

import io.quorumlock.testkit.Cases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ResponseBody}. */
class ResponseBodyTests {

	@Test
	void findsTheLinesWhereverTheChunksEnd() {
		Random random = new Random(Cases.seed());
		byte[] bytes = "first\n\nzwölf €\nrest".getBytes(StandardCharsets.UTF_8);
		for (int i = 0; i < 200; i++) {
			List<String> lines = new ArrayList<>();
			ResponseBody body = new ResponseBody(10, lines::add);
			int from = 0;
			while (from < bytes.length) {
				int length = random.nextInt(bytes.length - from + 1);
				body.onNext(List.of(ByteBuffer.wrap(bytes, from, length)));
				from += length;
			}
			body.onComplete();
			assertThat(lines).as("seed %d", Cases.seed()).containsExactly("first", "", "zwölf €");
			assertThat(body.getBody()).isCompletedWithValue("rest");
		}
	}

	@Test
	void limitsTheBody() {
		assertThat(receive(new ResponseBody(5, null), "12\n45")).isCompletedWithValue("12\n45");
		assertThat(receive(new ResponseBody(5, null), "12\n456")).isCompletedExceptionally();
	}

	@Test
	void limitsEachLine() {
		assertThat(receive(new ResponseBody(5, (line) -> true), "123456\n")).isCompletedExceptionally();
	}

	@Test
	void failsIfALineFindsNoRoom() {
		assertThat(receive(new ResponseBody(5, (line) -> false), "1\n")).isCompletedExceptionally();
	}

	private static CompletionStage<String> receive(ResponseBody body, String text) {
		body.onNext(List.of(StandardCharsets.UTF_8.encode(text)));
		body.onComplete();
		return body.getBody();
	}

}
