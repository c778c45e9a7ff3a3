package com.example.readme;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.RedisQuorum;

import org.springframework.context.ConfigurableApplicationContext;

/** The configuration that the README prints, and the health of its service. */
public final class Readme {

	private static final int FIRST_PORT = 7001;

	private static final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private Readme() {
	}

	/** Returns the first block of the README in the given language. */
	public static String block(String language) throws IOException {
		return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
			.matcher(Files.readString(Project.ROOT.resolve("README.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
	}

	/** Returns a block of the README, with the addresses of the given servers. */
	static String block(String language, RedisQuorum redis) throws IOException {
		return Pattern.compile("localhost:(\\d+)")
			.matcher(block(language))
			.replaceAll((node) -> "127.0.0.1:" + redis.server(Integer.parseInt(node.group(1)) - FIRST_PORT).port());
	}

	/** Returns the answer of the health endpoint of a running service. */
	public static String health(ConfigurableApplicationContext context) {
		String port = context.getEnvironment().getProperty("local.server.port");
		URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/health/lock");
		return client.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).join().body();
	}

}
