package io.quorumlock.verification.kotlin

import java.util.concurrent.CopyOnWriteArrayList

import io.quorumlock.Lease
import io.quorumlock.LeaseLostException
import io.quorumlock.LockName
import io.quorumlock.annotation.DistributedLock
import io.quorumlock.annotation.LeaderOnly
import io.quorumlock.internal.LeaseScope
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration
import io.quorumlock.spring.fake.FakeLeaderElection
import io.quorumlock.spring.fake.FakeLease
import io.quorumlock.spring.fake.FakeLockManager
import io.quorumlock.spring.fake.Warnings
import io.quorumlock.spring.lock.advice.LockedProxies
import io.quorumlock.spring.transaction.LeaseTransactionListener
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.h2.jdbcx.JdbcDataSource
import org.junit.jupiter.api.Test
import reactor.core.publisher.Mono

import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.jdbc.datasource.DataSourceTransactionManager
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import org.springframework.transaction.support.TransactionTemplate

/** Tests suspending functions that have other advice beside their lock. */
internal class SuspendingAdviceTests {

	private val runner = ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration::class.java, LockAutoConfiguration::class.java))
		.withUserConfiguration(FakeLockManager::class.java, FakeLeaderElection::class.java, Transactions::class.java,
			Jobs::class.java)

	@Test
	fun reactiveTransactionRunsWithinTheLock() {
		runner.run { context ->
			val transactions = context.getBean(Transactions::class.java)
			assertThat(runBlocking { context.getBean(Jobs::class.java).transactional() })
				.isSameAs(context.getBean(FakeLockManager::class.java).lastLease())
			assertThat(transactions.events).containsExactly("begin, locked: true", "commit, locked: true")
		}
	}

	@Test
	fun nestedFunctionTakesOnlyTheMissingKeys() {
		val locks = FakeLockManager()
		val jobs = LockedProxies.of(locks, Jobs())
		val inner = runBlocking { jobs.keys(listOf(7, 8)) { jobs.keys(listOf(7, 9)) { Lease.current() } } }
		assertThat(inner.lock().keys()).containsExactly("7", "9")
		assertThat(locks.leases.map { it.lock().toString() }).containsExactly("job/[7, 8]", "job/9")
		assertThat(locks.leases.map { it.releases() }).containsExactly(1, 1)
	}

	@Test
	fun lockWithinAReactiveTransactionCausesAWarning() {
		runner.run { context ->
			val jobs = context.getBean(Jobs::class.java)
			Warnings(Class.forName("io.quorumlock.spring.transaction.ReactiveTransactionWarning")).use { warnings ->
				runBlocking { jobs.transactional() }
				runBlocking { jobs.inTransaction { jobs.keys(listOf(7)) { Lease.current() } } }
				assertThat(warnings.messages().single()).contains("Jobs.keys takes lock 'job'")
			}
		}
	}

	@Test
	fun leaderHasItsPermitAndItsLock() {
		runner.run { context ->
			val election = context.getBean(FakeLeaderElection::class.java)
			election.led.add("default")
			val jobs = context.getBean(Jobs::class.java)
			assertThat(runBlocking { jobs.leading() }).containsExactly(election.lastPermit())
			assertThat(runBlocking { jobs.leadingAndLocked() })
				.containsExactly(context.getBean(FakeLockManager::class.java).lastLease(), election.lastPermit())
			assertThat(election.permits).isEmpty()
		}
	}

	@Test
	fun blockingTransactionIsRolledBackAfterALoss() {
		val database = JdbcDataSource().apply { setURL("jdbc:h2:mem:") }
		val manager = DataSourceTransactionManager(database)
		manager.addListener(LeaseTransactionListener { null })
		val jobs = LockedProxies.of(FakeLockManager(), Jobs())
		var commit: Throwable? = null
		assertThatThrownBy {
			runBlocking {
				jobs.locked("a") {
					withContext(Dispatchers.IO) {
						commit = runCatching {
							TransactionTemplate(manager).executeWithoutResult { (Lease.current() as FakeLease).lose() }
						}.exceptionOrNull()
					}
				}
			}
		}.isInstanceOf(LeaseLostException::class.java)
		assertThat(commit).isInstanceOf(LeaseLostException::class.java)
	}

	class Transactions(private val locks: FakeLockManager) : AbstractReactiveTransactionManager() {

		val events = CopyOnWriteArrayList<String>()

		override fun doGetTransaction(manager: TransactionSynchronizationManager) = Any()

		override fun doBegin(manager: TransactionSynchronizationManager, transaction: Any,
			definition: TransactionDefinition) = note("begin")

		override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
			note("commit")

		override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
			note("rollback")

		private fun note(event: String): Mono<Void> =
			Mono.fromRunnable { events.add("$event, locked: ${locks.isHeld(LockName.of("job"))}") }

	}

	@EnableTransactionManagement
	open class Jobs {

		@Transactional
		open suspend fun inTransaction(body: suspend () -> Lease): Lease = body()

		@DistributedLock(name = "job", key = "#p0")
		open suspend fun keys(keys: List<Int>, body: suspend () -> Lease): Lease = withContext(Dispatchers.IO) { body() }

		@Transactional
		@DistributedLock("job")
		open suspend fun transactional(): Lease = withContext(Dispatchers.IO) { Lease.current() }

		@DistributedLock(name = "job", key = "#p0")
		open suspend fun <T> locked(key: String, work: suspend () -> T): T = work()

		@LeaderOnly
		open suspend fun leading(): List<Lease>? = withContext(Dispatchers.IO) { LeaseScope.all() }

		@LeaderOnly
		@DistributedLock("job")
		open suspend fun leadingAndLocked(): List<Lease>? = withContext(Dispatchers.IO) { LeaseScope.all() }

	}

}
