package com.example.migrating;

import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.LockScope;
import io.quorumlock.template.LockTemplate;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

import org.springframework.core.annotation.Order;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.stereotype.Component;

/** An application's own aspect, before and after the migration. */
class FromAspect {

	private static String key(ProceedingJoinPoint call, RedisLock lock) {
		return new SpelExpressionParser().parseExpression(lock.key()).getValue(call.getArgs(), String.class);
	}

	@Aspect
	@Order(1)
	record RedissonAspect(RedissonClient redisson) {

		@Around("@annotation(lock)")
		Object around(ProceedingJoinPoint call, RedisLock lock) throws Throwable {
			RLock taken = this.redisson.getLock(lock.name() + ":" + key(call, lock));
			if (!taken.tryLock(lock.waitSeconds(), lock.leaseSeconds(), TimeUnit.SECONDS)) {
				throw new BusyException();
			}
			try {
				return call.proceed();
			}
			finally {
				if (taken.isHeldByCurrentThread()) {
					taken.unlock();
				}
			}
		}

	}

	// tag::aspect-after[]
	@Aspect
	@Component
	@Order(0)
	record RedisLockAspect(LockTemplate locks) {

		@Around("@annotation(lock)")
		Object around(ProceedingJoinPoint call, RedisLock lock) throws Exception {
			LockName name = LockName.of(lock.name(), key(call, lock)).in(LockScope.GLOBAL);
			Duration wait = Duration.ofSeconds(lock.waitSeconds());
			LeaseRequest request = LeaseRequest.of(name).withWaitTime(wait);
			try {
				return this.locks.execute(request, (lease) -> proceed(call));
			}
			catch (LockNotAcquiredException ex) {
				throw new BusyException();
			}
		}

		private static Object proceed(ProceedingJoinPoint call) throws Exception {
			try {
				return call.proceed();
			}
			catch (Exception | Error ex) {
				throw ex;
			}
			catch (Throwable ex) {
				throw new UndeclaredThrowableException(ex);
			}
		}

	}
	// end::aspect-after[]

}
