package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;

import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * An annotated method without parameters that the library calls by itself, for example to
 * catch up a missed run.
 *
 * @param bean the name of the bean
 */
public record BeanMethod(String bean, Method method) {

	/**
	 * Calls the method through the bean's proxy, and blocks until its work has ended.
	 * @throws Throwable the exception of the method, or the failure of its future or
	 * publisher
	 */
	public void call(BeanFactory beans) throws Throwable {
		Object target = beans.getBean(this.bean);
		Method invocable = AopUtils.selectInvocableMethod(this.method, target.getClass());
		await(KotlinDetector.isSuspendingFunction(invocable)
				? CoroutinesUtils.invokeSuspendingFunction(invocable, target, new Object[1])
				: AopUtils.invokeJoinpointUsingReflection(target, invocable, new Object[0]));
	}

	private static void await(@Nullable Object result) {
		if (result instanceof CompletionStage<?> stage) {
			Waits.join(stage);
		}
		else if (result != null) {
			ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
			if (adapter != null) {
				Waits.uninterruptibly(() -> Flux.from(adapter.toPublisher(result)).then().block());
			}
		}
	}

	@Override
	public String toString() {
		return this.bean + "." + this.method.getName() + "()";
	}

}
