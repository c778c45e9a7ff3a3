package io.quorumlock.spring.datasource;

import io.quorumlock.jdbc.store.Dialect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LoginDetailsTests {

	private static final LoginDetails POOL = new LoginDetails("server", "shop", "{app}", "app", "TLSv1.2", false, 1);

	@ParameterizedTest
	@CsvSource(textBlock = """
			server,  shop, {app},    app,   TLSv1.2, ,                         true
			server,  shop, {app},    app,   TLSv1.3, ,                         true
			server,  shop, {app},    app,   TLSv1.1, has weaker encryption,    false
			server,  shop, {app},    app,   '',      has weaker encryption,    false
			standby, shop, {app},    app,   TLSv1.2, reaches another server,   true
			standby, shop, {app},    app,   '',      reaches another server,   false
			server,  mail, {app},    app,   TLSv1.2, reaches another database, false
			server,  shop, {public}, app,   TLSv1.2, ,                         false
			server,  shop, {app},    other, TLSv1.2, has another user or role, true
			""")
	void differences(String server, String database, String schema, String user, String encryption, String difference,
			boolean continues) {
		LoginDetails login = new LoginDetails(server, database, schema, user, encryption, false, 1);
		assertThat(login.differenceFromWrapped(POOL, Dialect.POSTGRESQL)).isEqualTo(difference);
		assertThat(login.continues(POOL)).isEqualTo(continues);
	}

}
