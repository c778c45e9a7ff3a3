package io.quorumlock.spring.schedule;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Base class for tests that start {@link JobInstances} and read their {@link JobLog}.
 */
@ExtendWith(BackgroundCalls.class)
abstract class AbstractJobTests {

	final JobLog log = new JobLog();

	final JobInstances instances = new JobInstances(this.log);

	@AfterEach
	void closeInstances() {
		this.instances.close();
	}

}
