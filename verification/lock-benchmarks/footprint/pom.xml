<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<!-- This is no module of the build. It gets its dependencies as a user's application does, which is what is measured. -->
	<parent>
		<groupId>org.springframework.boot</groupId>
		<artifactId>spring-boot-starter-parent</artifactId>
		<version>4.2.1</version>
		<relativePath />
	</parent>

	<groupId>com.example</groupId>
	<artifactId>service</artifactId>
	<version>1.0.0</version>

	<description>The service that the workload "footprint" starts. Each profile locks its two jobs in another way.</description>

	<properties>
		<java.version>25</java.version>
		<!-- The workload passes the versions of the build, and a directory for each profile -->
		<lock.version>1.0.0-SNAPSHOT</lock.version>
		<shedlock.version>7.10.1</shedlock.version>
		<output>${project.basedir}/target</output>
		<!-- The package that has the jobs -->
		<jobs>none</jobs>
	</properties>

	<dependencies>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-data-jpa</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-flyway</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
		<dependency>
			<groupId>org.flywaydb</groupId>
			<artifactId>flyway-database-postgresql</artifactId>
		</dependency>
		<dependency>
			<groupId>org.postgresql</groupId>
			<artifactId>postgresql</artifactId>
		</dependency>
	</dependencies>

	<build>
		<directory>${output}</directory>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<configuration>
					<includes>
						<include>com/example/service/*.java</include>
						<include>com/example/service/${jobs}/*.java</include>
					</includes>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<executions>
					<execution>
						<phase>compile</phase>
						<goals>
							<goal>build-classpath</goal>
						</goals>
						<configuration>
							<includeScope>runtime</includeScope>
							<outputFile>${output}/class-path.txt</outputFile>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<id>none</id>
		</profile>
		<profile>
			<id>shedlock</id>
			<properties>
				<jobs>shedlock</jobs>
			</properties>
			<dependencies>
				<dependency>
					<groupId>net.javacrumbs.shedlock</groupId>
					<artifactId>shedlock-provider-jdbc-template</artifactId>
					<version>${shedlock.version}</version>
				</dependency>
				<dependency>
					<groupId>net.javacrumbs.shedlock</groupId>
					<artifactId>shedlock-spring</artifactId>
					<version>${shedlock.version}</version>
				</dependency>
			</dependencies>
		</profile>
		<profile>
			<id>light</id>
			<properties>
				<jobs>quorum</jobs>
			</properties>
			<dependencies>
				<dependency>
					<groupId>io.quorumlock</groupId>
					<artifactId>lock-spring-boot-starter-light</artifactId>
					<version>${lock.version}</version>
				</dependency>
			</dependencies>
		</profile>
		<profile>
			<id>full</id>
			<properties>
				<jobs>quorum</jobs>
			</properties>
			<dependencies>
				<dependency>
					<groupId>io.quorumlock</groupId>
					<artifactId>lock-spring-boot-starter</artifactId>
					<version>${lock.version}</version>
				</dependency>
			</dependencies>
		</profile>
	</profiles>
</project>
