package io.quorumlock.spring.actuate;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.LockException;
import io.quorumlock.election.CommandResult;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.lock.advice.LockTimes;
import io.quorumlock.time.Ticker;

import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.lang.Nullable;
import org.springframework.util.Assert;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} that also pauses and resumes jobs.
 */
@EndpointWebExtension(endpoint = LockJobsEndpoint.class)
@SuppressWarnings("deprecation") // Spring Boot 3.5 knows no other @Nullable
public class LockJobsEndpointWebExtension {

	private final Jobs jobs;

	private final JobRunForwarder runs;

	private final Ticker ticker;

	public LockJobsEndpointWebExtension(Jobs jobs, JobRunForwarder runs, Ticker ticker) {
		this.jobs = jobs;
		this.runs = runs;
		this.ticker = ticker;
	}

	/**
	 * Runs, pauses or resumes a job. The response to a run does not wait for its end, and
	 * has no body if the run starts on this instance.
	 */
	@WriteOperation
	public WebEndpointResponse<CommandOutcome> command(@Selector String name, @Nullable String action,
			@Nullable String until) {
		try {
			Assert.isTrue(until == null || "pause".equals(action), "'until' is only allowed with the action pause");
			return switch (Objects.requireNonNullElse(action, "run")) {
				case "run" -> {
					CommandOutcome outcome = this.runs.request(name);
					yield (outcome != null) ? new WebEndpointResponse<>(outcome, outcome.status())
							: new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
				}
				case "pause" -> done(pause(name, (until != null) ? time(until) : null));
				case "resume" -> {
					this.jobs.resume(name);
					yield done("Resumed on all instances");
				}
				default -> throw new IllegalArgumentException("'action' must be one of [run, pause, resume]");
			};
		}
		catch (IllegalArgumentException ex) {
			return invalid(String.valueOf(ex.getMessage()));
		}
		catch (LockException ex) {
			return new WebEndpointResponse<>(
					new CommandOutcome(CommandOutcome.NO_ANSWER,
							"Not confirmed, so send the command again: " + ex.getMessage()),
					WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
		}
	}

	private String pause(String name, @Nullable Instant until) {
		return Stream
			.concat(Stream.of("Paused until " + Objects.toString(until, "it is resumed")),
					this.jobs.pause(name, until).stream())
			.collect(Collectors.joining(". "));
	}

	private Instant time(String text) {
		try {
			Assert.isTrue(!LockTimes.lacksUnit(text), "It has no unit");
			return text.contains(":") ? ZonedDateTime.parse(text).toInstant()
					: this.ticker.now().plus(DurationStyle.detectAndParse(text)).truncatedTo(ChronoUnit.MILLIS);
		}
		catch (DateTimeException | IllegalArgumentException | ArithmeticException ex) {
			throw new IllegalArgumentException(
					"'until' must be a time with its offset, such as 2030-01-31T06:00:00+01:00, "
							+ "or a duration such as 2h",
					ex);
		}
	}

	private static WebEndpointResponse<CommandOutcome> done(String message) {
		return new WebEndpointResponse<>(new CommandOutcome(CommandResult.DONE.name(), message));
	}

	/**
	 * Returns an advisor that rejects a request that looks like a malformed command.
	 * Spring Boot would treat a misspelled or non-JSON command like a request without a
	 * body. That would run the job that the operator wanted to pause.
	 */
	public static OperationInvokerAdvisor refusingOtherContent() {
		return (endpoint, type, parameters,
				invoker) -> (!endpoint.toString().equals("lockjobs") || type != OperationType.WRITE) ? invoker
						: (context) -> {
							Map<String, Object> sent = new HashMap<>(context.getArguments());
							sent.keySet().removeAll(Set.of("name", "_csrf"));
							boolean isCommand = sent.toString().matches("(?is).*(action|pause|resume).*");
							parameters.forEach((known) -> sent.remove(known.getName()));
							return (isCommand && !sent.isEmpty())
									? invalid("Send only 'action' and 'until', with Content-Type: application/json")
									: invoker.invoke(context);
						};
	}

	private static WebEndpointResponse<CommandOutcome> invalid(String message) {
		return new WebEndpointResponse<>(new CommandOutcome(CommandOutcome.INVALID, message),
				WebEndpointResponse.STATUS_BAD_REQUEST);
	}

}
