package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;

import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.jspecify.annotations.Nullable;

/**
 * A listener of Hibernate that cannot break a session if Hibernate changes. It is a
 * proxy, because a class would cause an {@link AbstractMethodError} within Hibernate if
 * the signature of its method changed.
 *
 * @param step receives the event, which is the first argument of each method
 */
record GuardedListener<E>(Consumer<E> step) implements InvocationHandler {

	static <L, E> void prepend(EventListenerRegistry events, EventType<L> type, Consumer<E> step) {
		events.getEventListenerGroup(type).prependListener(proxy(type, First.class, step));
	}

	static <L, E> void append(EventListenerRegistry events, EventType<L> type, Consumer<E> step) {
		events.getEventListenerGroup(type).appendListener(proxy(type, Last.class, step));
	}

	@SuppressWarnings("unchecked") // Hibernate 6.6 returns a raw class
	private static <L> L proxy(EventType<L> type, Class<?> position, Consumer<?> step) {
		Class<L> listener = type.baseListenerInterface();
		return listener.cast(Proxy.newProxyInstance(position.getClassLoader(), new Class<?>[] { listener, position },
				new GuardedListener<>(step)));
	}

	@Override
	@SuppressWarnings({ "unchecked", "ReferenceEquality" })
	public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
		if (method.getDeclaringClass() == Object.class) {
			return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this, arguments);
		}
		try {
			if (!HibernateLinkage.isBroken()) {
				this.step.accept((E) arguments[0]);
			}
		}
		catch (LinkageError | ClassCastException ex) {
			HibernateLinkage.recordFailure(ex);
		}
		return null;
	}

	/**
	 * Gives a listener another class than the last, as Hibernate accepts only one of
	 * each.
	 */
	interface First {

	}

	/** A listener that runs after those of Hibernate. */
	interface Last {

	}

}
