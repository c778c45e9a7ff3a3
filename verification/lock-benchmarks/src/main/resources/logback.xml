<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<appender name="console" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%msg%n</pattern>
		</encoder>
	</appender>
	<logger name="io.quorumlock.benchmark" level="INFO" />
	<!-- Logs each of thousands of names when it is overloaded; what it loses is counted -->
	<logger name="org.redisson" level="OFF" />
	<!-- Warns with a stack trace that it falls back to a script on older servers -->
	<logger name="org.springframework.integration" level="OFF" />
	<!-- Warns of the clients that are left open until the JVM ends -->
	<logger name="io.lettuce.core.resource" level="OFF" />
	<!-- Warns at each attempt to reach a node that the benchmark has killed -->
	<logger name="io.lettuce.core.protocol.ConnectionWatchdog" level="OFF" />
	<!-- Warns that the applications with other kinds of locks have switched this library off -->
	<logger name="io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration" level="OFF" />
	<root level="WARN">
		<appender-ref ref="console" />
	</root>
</configuration>
