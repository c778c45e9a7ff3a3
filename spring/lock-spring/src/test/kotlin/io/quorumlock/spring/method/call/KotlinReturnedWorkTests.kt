package io.quorumlock.spring.method.call

import io.quorumlock.annotation.DistributedLock
import io.quorumlock.spring.method.AnnotatedMethods
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Job
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.emptyFlow
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.http.ResponseEntity

/** Tests which results of Kotlin functions count as work that is not done yet. */
class KotlinReturnedWorkTests {

	@Test
	fun unfinishedWorkIsReported() {
		assertThat(warnings(Careless::class.java).map { it.substringAfter(" returns a ").substringBefore(",") })
			.containsExactlyInAnyOrder("Sequence", "Function0", "Job", "Deferred", "Flow inside its ResponseEntity")
	}

	@Test
	fun awaitedWorkIsNotReported() {
		assertThat(warnings(Careful::class.java)).isEmpty()
	}

	private fun warnings(type: Class<*>): List<String> =
		AnnotatedMethods.of(type).mapNotNull { ReturnedWorkCheck.warning(it).orElse(null) }

	open class Careless {

		@DistributedLock("export")
		open fun sequence(): Sequence<String> = emptySequence()

		@DistributedLock("export")
		open fun function(): () -> String = { "" }

		@DistributedLock("export")
		open fun job(): Job = Job()

		@DistributedLock("export")
		open suspend fun deferred(): Deferred<String> = CompletableDeferred()

		@DistributedLock("export")
		open suspend fun entity(): ResponseEntity<Flow<String>> = ResponseEntity.ok(emptyFlow())

	}

	open class Careful {

		@DistributedLock("export")
		open suspend fun nothing() {
		}

		@DistributedLock("export")
		open suspend fun entity(): ResponseEntity<String> = ResponseEntity.ok("")

		@DistributedLock("export")
		open fun flow(): Flow<String> = emptyFlow()

		@DistributedLock("export")
		open suspend fun flowAfterSuspending(): Flow<String> = emptyFlow()

	}

}
