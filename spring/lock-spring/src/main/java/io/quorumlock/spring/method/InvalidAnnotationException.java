package io.quorumlock.spring.method;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown if annotations are used in a way that cannot work. The exception lists all
 * mistakes that were found.
 */
public final class InvalidAnnotationException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final transient List<InvalidAnnotation> mistakes;

	public InvalidAnnotationException(List<InvalidAnnotation> mistakes) {
		super(mistakes.stream().map(InvalidAnnotation::toString).collect(Collectors.joining(System.lineSeparator())));
		this.mistakes = List.copyOf(mistakes);
	}

	public List<InvalidAnnotation> getMistakes() {
		return this.mistakes;
	}

}
