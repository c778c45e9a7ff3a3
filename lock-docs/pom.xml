<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.quorumlock</groupId>
		<artifactId>quorum-lock-parent</artifactId>
		<version>0.4.0-SNAPSHOT</version>
	</parent>

	<artifactId>lock-docs</artifactId>

	<name>Quorum Lock Documentation</name>
	<description>Holds what src/docs and the README say against the code; never published</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<maven.javadoc.skip>true</maven.javadoc.skip>
		<maven.source.skip>true</maven.source.skip>
	</properties>

	<dependencies>
		<!-- Test: all that the pages show -->
		<dependency>
			<groupId>io.quorumlock</groupId>
			<artifactId>lock-shedlock</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.quorumlock</groupId>
			<artifactId>lock-spring-boot-starter</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.quorumlock</groupId>
			<artifactId>lock-spring-boot-starter-test</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.quorumlock</groupId>
			<artifactId>lock-spring-integration</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.quorumlock</groupId>
			<artifactId>lock-testkit</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-jdbc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.testcontainers</groupId>
			<artifactId>testcontainers</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<!-- Reads the configuration metadata -->
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<scope>test</scope>
		</dependency>

		<!-- Test: what others migrate from -->
		<dependency>
			<groupId>com.baomidou</groupId>
			<artifactId>lock4j-core</artifactId>
			<version>${lock4j.version}</version>
			<scope>test</scope>
			<exclusions>
				<!-- Its annotation is only compiled against -->
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>net.javacrumbs.shedlock</groupId>
			<artifactId>shedlock-provider-redis-spring</artifactId>
			<version>${shedlock.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>net.javacrumbs.shedlock</groupId>
			<artifactId>shedlock-spring</artifactId>
			<version>${shedlock.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.redisson</groupId>
			<artifactId>redisson</artifactId>
			<version>${redisson.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.integration</groupId>
			<artifactId>spring-integration-redis</artifactId>
			<version>${spring-integration.version}</version>
			<scope>test</scope>
		</dependency>
	</dependencies>
	<profiles>
		<!-- The reference as HTML in target/docs: -pl lock-docs -Pdocs -->
		<profile>
			<id>docs</id>
			<build>
				<defaultGoal>asciidoctor:process-asciidoc@docs</defaultGoal>
				<plugins>
					<plugin>
						<groupId>org.asciidoctor</groupId>
						<artifactId>asciidoctor-maven-plugin</artifactId>
						<version>${asciidoctor-maven-plugin.version}</version>
						<dependencies>
							<dependency>
								<groupId>org.asciidoctor</groupId>
								<artifactId>asciidoctorj</artifactId>
								<version>3.0.1</version>
							</dependency>
						</dependencies>
						<executions>
							<execution>
								<id>docs</id>
								<goals>
									<goal>process-asciidoc</goal>
								</goals>
								<configuration>
									<sourceDirectory>${maven.multiModuleProjectDirectory}/src/docs</sourceDirectory>
									<outputDirectory>${maven.multiModuleProjectDirectory}/target/docs</outputDirectory>
									<resources>
										<resource>
											<directory>${maven.multiModuleProjectDirectory}/src/docs</directory>
											<includes>
												<include>*.md</include>
												<include>llms.txt</include>
												<include>*.svg</include>
												<include>images/*.png</include>
											</includes>
										</resource>
									</resources>
									<attributes>
										<docinfo>shared</docinfo>
										<docinfodir>${maven.multiModuleProjectDirectory}/src/docs/html</docinfodir>
										<stylesdir>${maven.multiModuleProjectDirectory}/src/docs/html</stylesdir>
										<stylesheet>docs.css</stylesheet>
										<nofooter />
										<reproducible />
										<sectanchors />
										<source-highlighter>rouge</source-highlighter>
										<toc>left</toc>
										<webfonts>!</webfonts>
									</attributes>
									<logHandler>
										<outputToConsole>true</outputToConsole>
										<failIf>
											<severity>INFO</severity>
										</failIf>
									</logHandler>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
