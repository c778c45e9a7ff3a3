package io.quorumlock.spring.autoconfigure.condition;

import java.util.Objects;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The condition of {@link ConditionalOnSetting}. */
class OnSetting extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		MergedAnnotation<ConditionalOnSetting> setting = metadata.getAnnotations().get(ConditionalOnSetting.class);
		String name = setting.getString("value");
		String having = setting.getString("having");
		Class<?> type = having.equals("true") ? Boolean.class : String.class;
		String value = Objects.toString(Binder.get(context.getEnvironment()).bind(name, type).orElse(null), "").strip();
		return new ConditionOutcome(value.isEmpty() ? setting.getBoolean("missing") : value.equalsIgnoreCase(having),
				ConditionMessage.forCondition(ConditionalOnSetting.class).because(name + " is '" + value + "'"));
	}

}
