/* A wall clock for Redis that is ahead by the seconds in a file. It allocates nothing, unlike libfaketime, with which Redis crashes. */
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

int gettimeofday(struct timeval *time, void *zone) {
	char seconds[24] = "";
	int file = open(OFFSET_FILE, O_RDONLY);
	long result = syscall(SYS_gettimeofday, time, zone);
	if (read(file, seconds, sizeof seconds - 1) > 0) {
		time->tv_sec += atol(seconds);
	}
	close(file);
	return result;
}
