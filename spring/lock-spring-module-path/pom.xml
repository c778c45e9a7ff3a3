<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.quorumlock</groupId>
		<artifactId>quorum-lock-parent</artifactId>
		<version>1.0.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>

	<artifactId>lock-spring-module-path</artifactId>

	<name>Quorum Lock Spring Module Path</name>
	<description>Lets an application on the module path reach all Spring modules of the library by one name</description>

	<properties>
		<java-module.name>lock.spring.boot.autoconfigure</java-module.name>
	</properties>

	<dependencies>
		<!-- Compile -->
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
		</dependency>

		<!-- Test -->
		<dependency>
			<groupId>io.quorumlock</groupId>
			<artifactId>lock-testkit</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.assertj</groupId>
			<artifactId>assertj-core</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.junit.jupiter</groupId>
			<artifactId>junit-jupiter</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<artifactId>maven-jar-plugin</artifactId>
				<configuration>
					<!-- The next plugin refuses the jar of an earlier build, which has the descriptor already -->
					<forceCreation>true</forceCreation>
				</configuration>
			</plugin>
			<plugin>
				<!-- The compiler cannot compile the descriptor, because it requires a module that is built later -->
				<!-- This plugin dates the descriptor in the JVM's time zone, so .mvn/jvm.config sets that zone to UTC -->
				<groupId>org.moditect</groupId>
				<artifactId>moditect-maven-plugin</artifactId>
				<version>1.3.0.Final</version>
				<executions>
					<execution>
						<id>add-module-descriptor</id>
						<phase>package</phase>
						<goals>
							<goal>add-module-info</goal>
						</goals>
						<configuration>
							<module>
								<moduleInfoFile>src/main/module/module-info.java</moduleInfoFile>
							</module>
							<jvmVersion>base</jvmVersion>
							<overwriteExistingFiles>true</overwriteExistingFiles>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
