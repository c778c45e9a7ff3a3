package com.example.service;

import java.lang.management.ManagementFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * Starts the service, prints what the start has cost, and stops the service.
 */
@SpringBootApplication
@EnableScheduling
public class ServiceApplication {

	public static void main(String[] arguments) {
		try (ConfigurableApplicationContext context = SpringApplication.run(ServiceApplication.class, arguments)) {
			long millis = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
			long classes = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
			System.out.println("STARTED " + classes + " " + millis);
		}
	}

}
