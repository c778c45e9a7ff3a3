package io.quorumlock.redis.client;

import java.io.IOException;

import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.connection.FailureLog;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs the failure of an open connection on which no command is waiting, such as a reset.
 * Lettuce would do nothing else with it, but its logger would make the engine's thread
 * wait for the log.
 */
final class IdleFailureHandler extends ChannelInboundHandlerAdapter {

	/** Adds a handler to each connection of a client. */
	static final NettyCustomizer INSTALLER = new NettyCustomizer() {

		@Override
		public void afterChannelInitialized(Channel channel) {
			ChannelHandlerContext commands = channel.pipeline().context(CommandHandler.class);
			if (commands != null) {
				channel.pipeline()
					.addBefore(commands.name(), null, new IdleFailureHandler((CommandHandler) commands.handler()));
			}
		}

	};

	private static final Logger logger = Loggers.get(IdleFailureHandler.class);

	private final CommandHandler commands;

	/** Whether the login has succeeded. Lettuce holds the event back until then. */
	private boolean isOpen;

	private IdleFailureHandler(CommandHandler commands) {
		this.commands = commands;
	}

	@Override
	public void channelActive(ChannelHandlerContext context) {
		this.isOpen = true;
		context.fireChannelActive();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
		if (!this.isOpen || !context.channel().isActive() || !this.commands.getStack().isEmpty()) {
			context.fireExceptionCaught(failure);
			return;
		}
		// The node reports the end of the connection, and opens another
		new FailureLog(String.valueOf(context.channel().remoteAddress()), logger)
			.failed((failure instanceof IOException) ? Level.DEBUG : Level.INFO, "waiting for messages", failure);
		context.close();
	}

}
