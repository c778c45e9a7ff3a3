package com.example.prices

import io.quorumlock.LeaseRequest
import io.quorumlock.LockManager
import io.quorumlock.jdbc.JdbcLocks
import io.quorumlock.jdbc.JdbcNodeSettings
import io.quorumlock.kotlin.executeAndAwait
import io.quorumlock.quorum.QuorumLockManager
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.testing.PatientSettings
import io.quorumlock.testkit.TestTimeouts
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.h2.jdbcx.JdbcDataSource
import org.junit.jupiter.api.Test
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import java.io.IOException

/** Runs the example of the reference with a real lock manager. */
internal class PriceImportsTests {

	private val request = LeaseRequest.of("imports", "acme")

	@Test
	fun eachImportWritesWithAHigherToken() {
		connect().use { locks ->
			ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
				.withBean(LockManager::class.java, { locks })
				.withUserConfiguration(FakeLeaderElection::class.java, Prices::class.java, PriceImports::class.java)
				.run { context ->
					val imports = context.getBean(PriceImports::class.java)
					assertThat(runBlocking { imports.importNext("acme") }).isEqualTo(2)
					assertThat(runBlocking { imports.importUnlessRunning("acme") }).isEqualTo(2)
					assertThat(imports.clear("acme")).isZero()
					assertThat(context.getBean(Prices::class.java).tokens).hasSize(3).isSorted().doesNotHaveDuplicates()
					locks.acquire(request).use { assertThat(runBlocking { imports.importUnlessRunning("acme") }).isNull() }
					executeNeedsNoTypeArguments(locks)
				}
		}
	}

	private fun executeNeedsNoTypeArguments(locks: QuorumLockManager) {
		locks.execute(request) { }
		assertThat(locks.execute(request) { it.isHeld }).isTrue()
		assertThat(locks.execute(request) { it.lock().toString().takeIf(String::isEmpty) }).isNull()
		assertThat(locks.execute<Int, RuntimeException>(request) { 1 }).isOne()
		assertThatThrownBy { locks.execute<Unit>(request) { throw IOException() } }.isInstanceOf(IOException::class.java)
		runBlocking {
			locks.executeAndAwait(request) { outer ->
				withContext(Dispatchers.IO) { assertThat(locks.execute(request) { it }).isSameAs(outer) }
			}
		}
	}

	private fun connect(): QuorumLockManager {
		val database = JdbcDataSource().apply { setURL("jdbc:h2:mem:prices;DB_CLOSE_DELAY=-1") }
		val node = with(JdbcNodeSettings.defaults()) {
			JdbcNodeSettings(tablePrefix(), createTables(), maxClockSkew(), fenceRetention(), TestTimeouts.LIMIT)
		}
		return JdbcLocks.connect(PatientSettings.of("prices", "one", 1), database, node)
			.also { QuorumLockManager.internalsOf(it).confirmReleases() }
	}

}
