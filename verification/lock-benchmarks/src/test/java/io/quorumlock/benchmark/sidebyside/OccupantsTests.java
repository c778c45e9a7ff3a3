package io.quorumlock.benchmark.sidebyside;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** The check that the benchmark of read-write locks makes while it runs. */
class OccupantsTests {

	private final Occupants occupants = new Occupants();

	@Test
	void readersMayOverlapAndWritersMayFollow() {
		assertThatNoException().isThrownBy(() -> {
			this.occupants.read(this::read);
			write();
			write();
			read();
		});
	}

	@Test
	void readerBesideAWriterIsNoticed() {
		assertThatIllegalStateException().isThrownBy(() -> this.occupants.write(this::read));
	}

	@Test
	void writerBesideAReaderIsNoticed() {
		assertThatIllegalStateException().isThrownBy(() -> this.occupants.read(this::write));
	}

	@Test
	void writerBesideAWriterIsNoticed() {
		assertThatIllegalStateException().isThrownBy(() -> this.occupants.write(this::write));
	}

	private void read() {
		this.occupants.read(Thread::onSpinWait);
	}

	private void write() {
		this.occupants.write(Thread::onSpinWait);
	}

}
