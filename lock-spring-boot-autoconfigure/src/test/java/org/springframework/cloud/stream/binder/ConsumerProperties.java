package org.springframework.cloud.stream.binder;

/** Stands in for the settings of an input binding. */
public final class ConsumerProperties {

	private boolean autoStartup = true;

	public boolean isAutoStartup() {
		return this.autoStartup;
	}

	public void setAutoStartup(boolean autoStartup) {
		this.autoStartup = autoStartup;
	}

}
