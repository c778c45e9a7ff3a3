package io.quorumlock.spring.method.call;

import java.lang.annotation.Annotation;
import java.util.function.BiConsumer;

import io.quorumlock.annotation.OnLeaseLost;

import org.springframework.core.annotation.AnnotationUtils;

/**
 * Reads {@code onLeaseLost} together with the deprecated attribute that it replaces
 * ({@code onLost} or {@code onLoss}), and reports if the two contradict each other.
 */
public final class OnLeaseLostReader {

	private OnLeaseLostReader() {
	}

	public static OnLeaseLost of(Annotation annotation, OnLeaseLost onLeaseLost, String legacyName, Enum<?> legacy,
			BiConsumer<String, String> mistakes) {
		OnLeaseLost reaction = switch (legacy.name()) {
			case "UNSET" -> onLeaseLost;
			case "SIGNAL", "WAIT" -> OnLeaseLost.CONTINUE;
			default -> OnLeaseLost.valueOf(legacy.name());
		};
		if (reaction != onLeaseLost && onLeaseLost != AnnotationUtils.getDefaultValue(annotation, "onLeaseLost")) {
			mistakes.accept(legacyName + " = " + legacy + " contradicts onLeaseLost = " + onLeaseLost,
					"Remove " + legacyName + ", which is deprecated");
		}
		return reaction;
	}

}
