<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<!-- The defaults of Spring Boot, which the configuration of other tests would replace -->
	<include resource="org/springframework/boot/logging/logback/defaults.xml"/>
	<include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
	<root level="INFO">
		<appender-ref ref="CONSOLE"/>
	</root>
</configuration>
