<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<!-- Tests read the log, people only its errors -->
	<appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
		<filter class="ch.qos.logback.classic.filter.ThresholdFilter">
			<level>ERROR</level>
		</filter>
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20}: %msg%n</pattern>
		</encoder>
	</appender>
	<!-- Tests make listeners fail on purpose -->
	<logger name="io.quorumlock.election.term.RoleEventDispatcher" level="OFF"/>
	<!-- Leases are lost by the thousand in simulated histories -->
	<logger name="io.quorumlock.quorum" level="ERROR"/>
	<logger name="io.quorumlock.election" level="ERROR"/>
	<root level="INFO">
		<appender-ref ref="CONSOLE"/>
	</root>
</configuration>
