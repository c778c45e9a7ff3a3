package io.quorumlock.spring.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.function.Consumer;

/**
 * The startup check for the methods that have one kind of annotation.
 * {@link AnnotatedMethodScanner} calls it for each such method.
 *
 * @param <D> the definition that is read from the annotation
 */
public abstract class MethodInspection<D> {

	private final Class<? extends Annotation> annotationType;

	private final AnnotationReader<D> reader;

	private final ProxyInterceptionCheck proxies;

	protected MethodInspection(Class<? extends Annotation> annotationType, AnnotationReader<D> reader,
			ProxyInterceptionCheck proxies) {
		this.annotationType = annotationType;
		this.reader = reader;
		this.proxies = proxies;
	}

	final Class<? extends Annotation> annotationType() {
		return this.annotationType;
	}

	public final D inspect(Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes) {
		this.proxies.check(this.annotationType, type, method, mistakes);
		D definition = this.reader.read(type, method, mistakes);
		check(definition, type, method, mistakes);
		return definition;
	}

	/** Checks whether the application can do what the annotation asks for. */
	protected abstract void check(D definition, Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes);

	/**
	 * Called for each bean that has the method, after the method was checked. Not called
	 * for the target of a scoped proxy, as the proxy stands for it.
	 */
	protected void found(D definition, String bean, Class<?> type, Method method) {
	}

	/** Called once all methods have been checked without a mistake. */
	protected void end() {
	}

}
