package io.quorumlock.spring.listener;

import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.ForeignField;
import jakarta.jms.Message;
import jakarta.jms.Session;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.jms.annotation.JmsListenerConfigurer;
import org.springframework.jms.config.JmsListenerConfigUtils;
import org.springframework.jms.config.JmsListenerEndpointRegistrar;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.MethodJmsListenerEndpoint;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.listener.AbstractJmsListeningContainer;
import org.springframework.jms.listener.AbstractPollingMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.endpoint.JmsMessageEndpointManager;

/**
 * Makes the containers of JMS listeners follow the leader. They need no change, because
 * an exception of the listener rolls its session back before any error handler sees it.
 */
public final class JmsListeners implements JmsListenerConfigurer {

	private final EndpointRegistrations registrations;

	public JmsListeners(EndpointRegistrations registrations) {
		this.registrations = registrations;
	}

	@Override
	public void configureJmsListeners(JmsListenerEndpointRegistrar registrar) {
		this.registrations.attach("org.springframework.jms.", () -> {
			JmsListenerEndpointRegistry registry = this.registrations.watch(JmsListenerEndpointRegistry.class,
					registrar.getEndpointRegistry(), JmsListenerConfigUtils.JMS_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME,
					Jms::new);
			if (registry != null) {
				registrar.setEndpointRegistry(registry);
			}
		});
	}

	private static final class Jms implements BrokerAdapter {

		@Override
		public @Nullable Listener listenerOf(Object endpoint) {
			return (endpoint instanceof MethodJmsListenerEndpoint method && method.getBean() != null)
					? new Listener(method.getBean(), method.getMethod()) : null;
		}

		@Override
		public void inspect(SmartLifecycle container, Consumer<String> warnings) {
			if (!(container instanceof DefaultMessageListenerContainer polling)) {
				warnings.accept("has a " + container.getClass().getSimpleName() + ", which may keep or lose messages "
						+ "on a follower. Use a DefaultJmsListenerContainerFactory, and call "
						+ "setSessionTransacted(true) on it");
				return;
			}
			int mode = polling.getSessionAcknowledgeMode();
			if (!polling.isSessionTransacted()
					&& (mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE)
					&& ForeignField.JMS_TRANSACTION_MANAGER.readRequired(AbstractPollingMessageListenerContainer.class,
							polling, Object.class) == null) {
				warnings.accept("can lose a message when the leader changes, because its session acknowledges each "
						+ "message before the listener runs. Set spring.jms.listener.session.transacted=true, or call "
						+ "setSessionTransacted(true) on its container factory");
			}
			if (polling.getConnectionFactory() instanceof CachingConnectionFactory caching
					&& caching.isCacheConsumers()) {
				warnings.accept("can keep prefetched messages from the next leader, because its "
						+ "CachingConnectionFactory leaves consumers open. Give its container factory "
						+ "ConnectionFactoryUnwrapper.unwrapCaching(connectionFactory)");
			}
		}

		@Override
		public boolean acknowledgesManually(SmartLifecycle container, LeaderListener listener) {
			return container instanceof AbstractJmsListeningContainer jms && !jms.isSessionTransacted()
					&& !Set.of(Session.SESSION_TRANSACTED, Session.AUTO_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE)
						.contains(jms.getSessionAcknowledgeMode())
					&& listener.methods()
						.stream()
						.flatMap((method) -> Stream.of(method.getParameterTypes()))
						.anyMatch(Jms::canAcknowledge);
		}

		/**
		 * Spring passes the JMS message itself to a parameter of the type {@code Object}.
		 */
		private static boolean canAcknowledge(Class<?> parameter) {
			return Message.class.isAssignableFrom(parameter) || Session.class.isAssignableFrom(parameter)
					|| parameter == Object.class;
		}

		@Override
		public void setAutoStartup(SmartLifecycle container, boolean autoStartup) {
			if (container instanceof AbstractJmsListeningContainer listening) {
				listening.setAutoStartup(autoStartup);
			}
			else if (container instanceof JmsMessageEndpointManager manager) {
				manager.setAutoStartup(autoStartup);
			}
		}

	}

}
