package io.quorumlock.spring.method.call;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.util.ReflectionUtils;

/**
 * Validates the arguments of a call to a {@code @Validated} bean without running the
 * method. Spring's validation runs inside the lock, because a validator may read data. A
 * call whose arguments give no key would therefore never reach it.
 */
public final class ArgumentValidation {

	/** The advice cannot be loaded in an application without Bean Validation. */
	private static final TypeNames ADVICE = new TypeNames(
			"org.springframework.validation.beanvalidation.MethodValidationInterceptor");

	private ArgumentValidation() {
	}

	/**
	 * Throws what Spring's validation throws for the arguments, and returns if they are
	 * valid or the method is not validated.
	 */
	public static void run(MethodCall call) {
		if (call.target() != null && call.invocation() instanceof ProxyMethodInvocation invocation
				&& invocation.getProxy() instanceof Advised proxy) {
			for (Advisor advisor : proxy.getAdvisors()) {
				if (advisor.getAdvice() instanceof MethodInterceptor advice && ADVICE.include(advice.getClass())
						&& applies(advisor, call)) {
					validate(advice, call);
				}
			}
		}
	}

	private static boolean applies(Advisor advisor, MethodCall call) {
		return !(advisor instanceof PointcutAdvisor limited)
				|| (limited.getPointcut().getClassFilter().matches(call.targetClass())
						&& limited.getPointcut().getMethodMatcher().matches(call.method(), call.targetClass()));
	}

	private static void validate(MethodInterceptor advice, MethodCall call) {
		try {
			advice.invoke(new DryInvocation(call.invocation()));
		}
		catch (DryInvocation.ProceededException ignored) {
			// The arguments are valid
		}
		catch (Throwable ex) {
			ReflectionUtils.rethrowRuntimeException(ex);
		}
	}

}
