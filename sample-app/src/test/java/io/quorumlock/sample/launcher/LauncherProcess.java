package io.quorumlock.sample.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.junit.RealTime;

/**
 * A launcher in a process of its own, as a user starts it.
 */
@RealTime
public final class LauncherProcess implements AutoCloseable {

	private final ChildJvm jvm;

	private final List<String> read = new ArrayList<>();

	public LauncherProcess(Path directory, String... args) {
		this(directory, List.of(), args);
	}

	LauncherProcess(Path directory, List<String> jvmOptions, String... args) {
		this.jvm = ChildJvm.of(SampleLauncher.class)
			.options(ChildJvm.QUICK)
			.options(jvmOptions)
			.options("-Djava.io.tmpdir=" + directory)
			.arguments(args)
			.errorsAsOutput()
			.start("launcher");
	}

	/**
	 * Reads on until a line is as wanted.
	 * @param wanted tells
	 * @return that line
	 */
	public String awaitLine(Predicate<String> wanted) {
		while (true) {
			String line = this.jvm.reply();
			if (line.equals(ChildJvm.ENDED)) {
				throw new AssertionError("Nothing more was printed after\n" + String.join("\n", this.read));
			}
			this.read.add(line);
			if (wanted.test(line)) {
				return line;
			}
		}
	}

	/**
	 * Waits for the end of the launcher.
	 * @return all lines that it has printed
	 */
	public List<String> allLines() {
		for (String line = this.jvm.reply(); !line.equals(ChildJvm.ENDED); line = this.jvm.reply()) {
			this.read.add(line);
		}
		return this.read;
	}

	public ProcessHandle process() {
		return ProcessHandle.of(this.jvm.pid()).orElseThrow();
	}

	/**
	 * Waits for the end of the launcher.
	 * @return its exit code
	 */
	public int exitCode() {
		return this.jvm.onExit().join();
	}

	@Override
	public void close() {
		List<ProcessHandle> left = ProcessHandle.of(this.jvm.pid())
			.stream()
			.flatMap(ProcessHandle::descendants)
			.toList();
		this.jvm.kill();
		left.forEach(ProcessHandle::destroyForcibly);
	}

}
