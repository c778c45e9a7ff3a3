package com.example.service;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts the service, makes one locked call, prints what both have cost, and stops the service.
 */
@SpringBootApplication
public class ServiceApplication {

	public static void main(String[] arguments) {
		try (ConfigurableApplicationContext context = SpringApplication.run(ServiceApplication.class, arguments)) {
			context.getBean(Work.class).run();
			long millis = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
			long uptime = ManagementFactory.getRuntimeMXBean().getUptime();
			long classes = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
			long bytes = ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
			int definitions = context.getBeanDefinitionCount();
			System.out.println("STARTED " + classes + " " + millis + " " + definitions + " " + bytes + " " + uptime);
		}
	}

}
