package io.quorumlock.spring.schedule.polling;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.spring.schedule.timing.DynamicJobName;
import org.jspecify.annotations.Nullable;

/**
 * The dynamic jobs of an instance, by their ids and by their groups. No method looks at
 * more jobs than it returns. Any thread may read it, and the {@link JobRegistry} changes
 * it under its monitor.
 */
final class DynamicJobIndex {

	/** Up to this number, dynamic jobs are read from the store as often as other jobs. */
	static final int FEW = 250;

	private final Map<String, JobPoller> jobs = new ConcurrentHashMap<>();

	private final Map<String, Members> groups = new ConcurrentHashMap<>();

	/** Returns the group of a name, which is new if no job has that name. */
	JobGroup group(String name) {
		Members members = this.groups.get(name);
		return (members != null) ? members.group() : new JobGroup(name);
	}

	void add(JobGroup group, JobPoller poller) {
		this.jobs.put(poller.job().repository().id(), poller);
		this.groups.computeIfAbsent(group.name(), (first) -> new Members(group, ConcurrentHashMap.newKeySet()))
			.pollers()
			.add(poller);
	}

	void remove(JobPoller poller) {
		this.jobs.remove(poller.job().repository().id(), poller);
		this.groups.computeIfPresent(poller.job().group(), (name, members) -> {
			members.pollers().remove(poller);
			return members.pollers().isEmpty() ? null : members;
		});
	}

	/** Finds a job by its id or its name. */
	@Nullable JobPoller find(String name) {
		JobPoller poller = this.jobs.get(name);
		try {
			return (poller != null || !DynamicJobName.hasKey(name)) ? poller
					: this.jobs.get(DynamicJobName.parse(name).id());
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	Collection<JobPoller> ofGroup(String name) {
		Members members = this.groups.get(name);
		return (members != null) ? members.pollers() : List.of();
	}

	Collection<JobPoller> all() {
		return this.jobs.values();
	}

	private record Members(JobGroup group, Set<JobPoller> pollers) {
	}

}
