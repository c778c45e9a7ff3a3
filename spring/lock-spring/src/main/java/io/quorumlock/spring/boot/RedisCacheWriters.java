package io.quorumlock.spring.boot;

import org.springframework.data.redis.cache.RedisCacheWriter;

/**
 * Tells how a cache of Spring Data Redis writes. Version 3 always waits for its writes.
 * Version 4 does not wait by default, if its client is Lettuce.
 */
public final class RedisCacheWriters {

	/** A class that exists only in the versions that can write asynchronously. */
	public static final String CONFIGURER = "org.springframework.data.redis.cache.RedisCacheWriter"
			+ "$RedisCacheWriterConfigurer";

	private RedisCacheWriters() {
	}

	/**
	 * Returns whether a cache is known to return before Redis has its write.
	 * @param nativeCache what a cache of any kind returns from {@code getNativeCache()}
	 */
	public static boolean isAsynchronous(Object nativeCache) {
		return nativeCache instanceof RedisCacheWriter writer && writer.supportsAsyncRetrieve()
				&& Boolean.TRUE.equals(ForeignField.REDIS_CACHE_ASYNCHRONOUS.read(writer, Boolean.class));
	}

}
