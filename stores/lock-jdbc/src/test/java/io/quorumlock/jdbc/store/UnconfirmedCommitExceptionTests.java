package io.quorumlock.jdbc.store;

import java.net.URL;
import java.net.URLClassLoader;

import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLWarning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The exception is caught on all databases, although only PostgreSQL causes it. */
class UnconfirmedCommitExceptionTests {

	@Test
	void loadsWithoutTheDriverOfPostgres() throws Exception {
		Class<?> type = UnconfirmedCommitException.class;
		URL[] library = { type.getProtectionDomain().getCodeSource().getLocation() };
		try (URLClassLoader loader = new URLClassLoader(library, ClassLoader.getPlatformClassLoader())) {
			assertThatExceptionOfType(ClassNotFoundException.class)
				.isThrownBy(() -> loader.loadClass(PSQLWarning.class.getName()));
			assertThat(Class.forName(type.getName(), true, loader).getDeclaredMethods()).isNotEmpty();
		}
	}

}
