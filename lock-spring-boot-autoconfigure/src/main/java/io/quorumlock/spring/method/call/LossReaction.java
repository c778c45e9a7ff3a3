package io.quorumlock.spring.method.call;

import java.lang.annotation.Annotation;
import java.util.function.BiConsumer;

import io.quorumlock.annotation.OnLeaseLost;

import org.springframework.core.annotation.AnnotationUtils;

/**
 * Reads what an annotation says about a lost lease, also from the attribute that it had
 * for this in version 0.1.
 */
public final class LossReaction {

	private LossReaction() {
	}

	public static OnLeaseLost of(Annotation annotation, OnLeaseLost onLeaseLost, String formerName, Enum<?> former,
			BiConsumer<String, String> mistakes) {
		OnLeaseLost reaction = switch (former.name()) {
			case "UNSET" -> onLeaseLost;
			case "SIGNAL", "WAIT" -> OnLeaseLost.CONTINUE;
			default -> OnLeaseLost.valueOf(former.name());
		};
		if (reaction != onLeaseLost && onLeaseLost != AnnotationUtils.getDefaultValue(annotation, "onLeaseLost")) {
			mistakes.accept(formerName + " = " + former + " contradicts onLeaseLost = " + onLeaseLost,
					"Remove " + formerName + ", which is deprecated");
		}
		return reaction;
	}

}
