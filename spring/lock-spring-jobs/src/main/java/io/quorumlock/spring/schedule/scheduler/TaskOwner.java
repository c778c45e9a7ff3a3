package io.quorumlock.spring.schedule.scheduler;

import java.lang.reflect.Method;
import java.util.List;

/**
 * The {@code @Scheduled} method of a bean for which Spring has created a task.
 *
 * @param bean the name of the bean, which for a scoped bean is the name of its proxy
 */
public record TaskOwner(String bean, Object target, Method method) {

	/**
	 * Returns a key that is equal for the methods that {@link #is} takes for the same.
	 */
	public static List<String> key(String bean, Method method) {
		return List.of(bean, method.getName());
	}

	/** Whether this is the given method, possibly as it is declared by an interface. */
	public boolean is(String otherBean, Method other) {
		return this.bean.equals(otherBean) && this.method.getName().equals(other.getName());
	}

}
