package io.quorumlock.sample.browser;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import org.openqa.selenium.By;
import org.openqa.selenium.NotFoundException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * The page in the browser, as tests see it.
 */
final class Page {

	private final ChromeDriver driver;

	private final String url;

	Page(ChromeDriver driver, String url) {
		this.driver = driver;
		this.url = url;
	}

	/**
	 * Opens the page and waits until everything runs as it should.
	 */
	void open() {
		load("");
		await("all nodes vote", () -> text("#lock-console").contains("3 of 3 nodes vote"));
		await("all processes run", () -> all("#processes [data-state=running]").size() == 6);
		await("somebody leads", () -> all("[data-role] td .instance").size() >= 2);
	}

	void load(String path) {
		this.driver.get(this.url + path);
	}

	void look(int width, int height, boolean dark) {
		this.driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
		this.driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features",
				List.of(Map.of("name", "prefers-color-scheme", "value", (dark) ? "dark" : "light"))));
	}

	List<WebElement> all(String selector) {
		return this.driver.findElements(By.cssSelector(selector));
	}

	WebElement one(String selector) {
		return this.driver.findElement(By.cssSelector(selector));
	}

	String text(String selector) {
		return one(selector).getText();
	}

	void click(String selector) {
		one(selector).click();
	}

	Object script(String script, Object... arguments) {
		return this.driver.executeScript(script, arguments);
	}

	Object asyncScript(String script, Object... arguments) {
		this.driver.manage().timeouts().scriptTimeout(TestTimeouts.LIMIT);
		return this.driver.executeAsyncScript(script, arguments);
	}

	void await(String what, BooleanSupplier condition) {
		Await.sparinglyUntil(what, () -> script("return document.body.innerText"), (text) -> holds(condition));
	}

	private static boolean holds(BooleanSupplier condition) {
		try {
			return condition.getAsBoolean();
		}
		catch (NotFoundException | StaleElementReferenceException ex) {
			// The page is being refreshed
			return false;
		}
	}

	/**
	 * What the browser complained of since this was last asked.
	 * @return its errors and warnings
	 */
	List<String> complaints() {
		return this.driver.manage()
			.logs()
			.get(LogType.BROWSER)
			.getAll()
			.stream()
			.filter((entry) -> entry.getLevel().intValue() >= java.util.logging.Level.WARNING.intValue())
			.map(LogEntry::toString)
			.toList();
	}

	void screenshot(String name) {
		Screenshots.take(this.driver, name);
	}

}
