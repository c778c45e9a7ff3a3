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

	<artifactId>lock-style</artifactId>
	<packaging>pom</packaging>

	<name>Quorum Lock Style</name>
	<description>Runs Checkstyle on all modules at the start of the gate, where no module waits for it; never published</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
	</properties>

	<build>
		<plugins>
			<plugin>
				<artifactId>maven-checkstyle-plugin</artifactId>
				<configuration>
					<skip>false</skip>
					<sourceDirectories>
						<sourceDirectory>${maven.multiModuleProjectDirectory}</sourceDirectory>
					</sourceDirectories>
					<includes>*/src/*/java/**/*.java,*/*/src/*/java/**/*.java</includes>
					<!-- Programs stay as they were written, and the folder "target" has a copy for Spring Boot 3.5 -->
					<excludes>verification/lock-compatibility/src/test/java/com/example/shop/**,target/**</excludes>
				</configuration>
			</plugin>
		</plugins>
	</build>
</project>
