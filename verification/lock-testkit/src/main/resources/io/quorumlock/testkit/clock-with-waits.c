/*
 * A wall clock for MongoDB or a JVM that is ahead by the seconds in a file. With libfaketime, MongoDB hangs at its start.
 * Unlike clock.c, this clock also converts the deadlines of timed waits, which would otherwise last too long by the offset.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* Reads the file at most once in 10 ms, because the server asks for the time very often. */
static long offset(void) {
	static volatile long seconds, read_at = -1;
	struct timespec now;
	syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &now);
	long tick = now.tv_sec * 100 + now.tv_nsec / 10000000;
	if (tick != read_at) {
		char text[24] = "";
		int file = open(OFFSET_FILE, O_RDONLY);
		if (read(file, text, sizeof text - 1) > 0) {
			seconds = atol(text);
		}
		close(file);
		read_at = tick;
	}
	return seconds;
}

int gettimeofday(struct timeval *time, void *zone) {
	long result = syscall(SYS_gettimeofday, time, zone);
	time->tv_sec += offset();
	return result;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
	long result = syscall(SYS_clock_gettime, clock, time);
	if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) {
		time->tv_sec += offset();
	}
	return result;
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
	static int (*wait)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *);
	if (!wait) {
		wait = dlsym(RTLD_NEXT, "pthread_cond_timedwait");
	}
	struct timespec real = *deadline;
	/* A deadline on the monotonic clock is far smaller, and stays as it is */
	if (real.tv_sec > 1000000000) {
		real.tv_sec -= offset();
	}
	return wait(condition, mutex, &real);
}
