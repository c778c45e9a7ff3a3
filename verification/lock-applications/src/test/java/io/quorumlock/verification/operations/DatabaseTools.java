package io.quorumlock.verification.operations;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.testkit.Programs;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the command-line tools of a database against the server of a JDBC URL. */
final class DatabaseTools {

	private final URI address;

	DatabaseTools(String url) {
		this.address = URI.create(url.substring("jdbc:".length()));
	}

	/** Starts a tool. It waits as soon as its output is no longer read. */
	Process start(String tool, String... options) throws IOException {
		String port = Integer.toString(this.address.getPort());
		String database = this.address.getPath().substring(1);
		List<String> command = new ArrayList<>(List.of(Programs.find(tool).orElseThrow().toString()));
		command.addAll(this.address.getScheme().equals("postgresql")
				? List.of("-h", this.address.getHost(), "-p", port, "-U", "postgres", "-d", database)
				: List.of("--no-defaults", "-h", this.address.getHost(), "-P", port, "-u", "root", database));
		command.addAll(List.of(options));
		return new ProcessBuilder(command).redirectErrorStream(true).start();
	}

	/** Runs a tool, requires that it succeeds, and returns its output. */
	String run(String input, String tool, String... options) throws IOException, InterruptedException {
		Process process = start(tool, options);
		try (OutputStream stream = process.getOutputStream()) {
			stream.write(input.getBytes(StandardCharsets.UTF_8));
		}
		return finish(process);
	}

	static String finish(Process process) throws IOException, InterruptedException {
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output.substring(Math.max(0, output.length() - 2000))).isZero();
		return output;
	}

}
