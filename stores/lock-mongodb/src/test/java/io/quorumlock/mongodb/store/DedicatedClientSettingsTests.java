package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import com.mongodb.AutoEncryptionSettings;
import com.mongodb.MongoClientSettings;
import com.mongodb.ReadPreference;
import com.mongodb.ServerApi;
import com.mongodb.ServerApiVersion;
import com.mongodb.WriteConcern;
import com.mongodb.event.CommandListener;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link DedicatedClientSettings}. No client is created. */
class DedicatedClientSettingsTests {

	private final MongoClientSettings application = MongoClientSettings
		.builder(Stores
			.settings("mongodb://shop:p1anted@one.invalid,two.invalid/shop?replicaSet=rs&tls=true&appName=shop"
					+ "&readPreference=secondary&w=0&timeoutMS=5&socketTimeoutMS=5&connectTimeoutMS=5&minPoolSize=50"
					+ "&serverSelectionTimeoutMS=5&heartbeatFrequencyMS=60000"))
		.serverApi(ServerApi.builder().version(ServerApiVersion.V1).strict(true).build())
		.autoEncryptionSettings(
				AutoEncryptionSettings.builder().keyVaultNamespace("keys.keys").kmsProviders(Map.of()).build())
		.applyToClusterSettings((cluster) -> cluster.serverSelector((description) -> List.of()))
		.addCommandListener(new CommandListener() {
		})
		.build();

	private final MongoClientSettings own = DedicatedClientSettings.from(this.application, Duration.ofSeconds(10));

	@Test
	void keepsWhatIsNeededToReachTheServer() {
		assertThat(this.own.getClusterSettings().getHosts())
			.isEqualTo(this.application.getClusterSettings().getHosts());
		assertThat(this.own.getClusterSettings().getRequiredReplicaSetName()).isEqualTo("rs");
		assertThat(this.own.getCredential()).isEqualTo(this.application.getCredential());
		assertThat(this.own.getSslSettings()).isEqualTo(this.application.getSslSettings());
		assertThat(this.own.getApplicationName()).isEqualTo("shop");
		assertThat(this.own.getServerApi()).isEqualTo(ServerApi.builder().version(ServerApiVersion.V1).build());
	}

	@Test
	void dropsWhatCouldBreakLocks() {
		assertThat(this.own.getReadPreference()).isEqualTo(ReadPreference.primary());
		assertThat(this.own.getWriteConcern()).isEqualTo(WriteConcern.ACKNOWLEDGED);
		assertThat(this.own.getTimeout(TimeUnit.MILLISECONDS)).isNull();
		assertThat(this.own.getAutoEncryptionSettings()).isNull();
		assertThat(this.own.getCommandListeners()).isEmpty();
		assertThat(this.own.getClusterSettings().getServerSelector())
			.isNotSameAs(this.application.getClusterSettings().getServerSelector());
		assertThat(this.own.getClusterSettings().getServerSelectionTimeout(TimeUnit.SECONDS)).isEqualTo(10);
		assertThat(this.own.getConnectionPoolSettings().getMinSize()).isZero();
		assertThat(this.own.getConnectionPoolSettings().getMaxSize()).isEqualTo(3);
	}

	@Test
	void givesUpASilentMemberBeforeARequestTimesOut() {
		assertThat(this.own.getServerSettings().getHeartbeatFrequency(TimeUnit.MILLISECONDS)
				+ this.own.getHeartbeatSocketSettings().getReadTimeout(TimeUnit.MILLISECONDS))
			.isLessThan(this.own.getSocketSettings().getReadTimeout(TimeUnit.MILLISECONDS));
		assertThat(this.own.getSocketSettings().getReadTimeout(TimeUnit.SECONDS)).isEqualTo(10);
	}

	@Test
	void databaseThatIsNotReplicatedIsRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> Stores.of(this.application, "local", Duration.ofSeconds(1)))
			.withMessageContaining("not replicated");
	}

}
