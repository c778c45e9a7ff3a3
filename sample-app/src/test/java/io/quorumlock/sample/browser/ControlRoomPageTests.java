package io.quorumlock.sample.browser;

import java.util.List;
import java.util.Map;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page of the control room, in a browser, on the running sample.
 */
@BrowserTest
@RealTime
class ControlRoomPageTests {

	/** Finds what a table or the bar of a timeline shows only in part. */
	private static final String CUT_LABELS = """
			return [...document.querySelectorAll('.table :is(.name, .instance, button), .timeline span')]
				.filter((label) => {
					const inner = label.getBoundingClientRect();
					const outer = label.closest('foreignObject, .table').getBoundingClientRect();
					return inner.top < outer.bottom - 1 && inner.right > outer.right + 1;
				})
				.map((label) => label.textContent);
			""";

	@AutoClose
	private static RunningSample sample;

	@AutoClose("quit")
	private static ChromeDriver driver;

	private final Page page = new Page(driver, sample.url());

	// One for all of them, as the processes take longer to start than a test
	@BeforeAll
	static void start() throws Exception {
		sample = RunningSample.start();
		driver = Chromium.open();
		sample.awaitLeader();
	}

	@BeforeEach
	void open() {
		this.page.look(1280, 1000, false);
		this.page.open();
	}

	@AfterEach
	void browserDoesNotComplain() {
		assertThat(this.page.complaints()).isEmpty();
	}

	@Test
	void pausedHolderLosesItsLeaseAndOnlyTheUnguardedMoneyIsWrong() {
		this.page.click("#B [data-action=pause]");
		this.page.await("the loss",
				() -> this.page.text("#lock-losses").contains("expired while this process was paused"));
		this.page.await("the refusal", () -> this.page.text("#news").contains("A transfer of B"));
		assertThat(this.page.text("#news")).containsPattern("A transfer of B .* was rolled back");
		this.page.await("a wrong total", () -> this.page.text("[data-ledger=unguarded]").contains("wrong by"));
		assertThat(this.page.text("[data-ledger=guarded]")).contains("right");
		this.page.await("a lock", () -> !this.page.all("[data-lock]").isEmpty());
		this.page.screenshot("overview");
		this.page.load("actuator/lockconsole");
		this.page.await("the loss", () -> this.page.text("#lock-losses").contains("expired"));
		this.page.await("a lock", () -> !this.page.all("[data-lock]").isEmpty());
		this.page.screenshot("console");
	}

	@Test
	void leaderStepsDownByAButtonThatAsksFirst() {
		String role = "[data-role=reports] ";
		String leader = this.page.text(role + "td .instance");
		this.page.click(role + "[data-post]");
		driver.switchTo().alert().dismiss();
		assertThat(this.page.text(role + "td .instance")).isEqualTo(leader);
		this.page.click(role + "[data-post]");
		assertThat(driver.switchTo().alert().getText()).contains("instead of " + leader);
		driver.switchTo().alert().accept();
		this.page.await("the answer", () -> this.page.text("#lock-answer").startsWith("Forwarded"));
		this.page.await("another leader", () -> !this.page.text(role + "td .instance").equals(leader));
	}

	@Test
	void keyboardKeepsItsPlaceWhileThePageIsRefreshed() {
		WebElement pause = tabTo("Pause redis-3");
		pause.sendKeys(Keys.ENTER);
		this.page.await("the pause", () -> this.page.text("#redis-3").contains("paused"));
		this.page.await("it is seen", () -> this.page.text("#lock-nodes").contains("down"));
		assertThat(focused().getAccessibleName()).isEqualTo("Pause redis-3");
		assertThat(focused().getCssValue("outline-style")).isEqualTo("solid");
		tabTo("Resume redis-3").sendKeys(Keys.SPACE);
		this.page.await("the vote", () -> this.page.text("#lock-summary").contains("3 of 3 nodes vote"));
		String time = this.page.text("#lock-heading time");
		tabTo("Step down settlement");
		this.page.await("a refresh", () -> !this.page.text("#lock-heading time").equals(time));
		assertThat(focused().getAccessibleName()).isEqualTo("Step down settlement");
	}

	@ParameterizedTest
	@CsvSource({ "1280, false", "1280, true", "360, false", "360, true" })
	void everybodyCanUseItInAnyLightAndWidth(int width, boolean dark) {
		this.page.look(width, 780, dark);
		assertThat(Accessibility.issues(this.page)).isEmpty();
		assertThat((long) this.page.script("return document.documentElement.scrollWidth")).isLessThanOrEqualTo(width);
		assertThat(this.page.script(CUT_LABELS)).isEqualTo(List.of());
		this.page.screenshot(((width < 500) ? "narrow-" : "wide-") + (dark ? "dark" : "light"));
	}

	@Test
	void consoleIsCompleteWithoutAScript() {
		driver.executeCdpCommand("Emulation.setScriptExecutionDisabled", Map.of("value", true));
		try {
			this.page.load("actuator/lockconsole");
			assertThat(this.page.text("#lock-roles")).contains("reports", "settlement").doesNotContain("Step down");
			assertThat(this.page.text("#lock-summary")).contains("3 of 3 nodes vote");
		}
		finally {
			driver.executeCdpCommand("Emulation.setScriptExecutionDisabled", Map.of("value", false));
		}
	}

	private WebElement tabTo(String name) {
		for (int i = 0; i < 80; i++) {
			focused().sendKeys(Keys.TAB);
			if (focused().getAccessibleName().equals(name)) {
				return focused();
			}
		}
		throw new AssertionError(name + " is not reached with the Tab key");
	}

	private WebElement focused() {
		return (WebElement) this.page.script("return document.activeElement");
	}

}
