package com.example.template;

import io.quorumlock.job.Jobs;

/** A bean of an application that has the jobs, and no annotated method. */
public record UsesJobs(Jobs jobs) {
}
