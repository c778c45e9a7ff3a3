package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.testkit.TestTimeouts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration;
import org.springframework.boot.webflux.error.ErrorWebExceptionHandler;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.reactive.server.WebTestClient.ResponseSpec;
import org.springframework.test.web.servlet.client.MockMvcWebTestClient;
import org.springframework.util.ClassUtils;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.DispatchExceptionHandler;
import org.springframework.web.reactive.result.method.annotation.ResponseEntityResultHandler;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.ExceptionHandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the library answers only what the application has left unhandled. The
 * application's handlers come from auto-configurations that run after the library's.
 */
class HandlerPrecedenceTests {

	@ParameterizedTest
	@EnumSource
	void unhandledExceptionIsAnswered(Stack stack) {
		stack.run((client) -> {
			for (String path : List.of("/taken", "/later", "/wrapped", "/deep")) {
				get(client, path).expectStatus()
					.isEqualTo(409)
					.expectHeader()
					.valueEquals("Retry-After", "1")
					.expectHeader()
					.contentType(MediaType.APPLICATION_PROBLEM_JSON)
					.expectBody()
					.jsonPath("$.detail")
					.isEqualTo("The resource is locked. Try again later.");
			}
		});
	}

	@ParameterizedTest
	@EnumSource
	void adviceComesFirst(Stack stack) {
		stack.run(HandlerPrecedenceTests::assertHandlesOnlyTakenLocks, WithAdvice.class);
	}

	@ParameterizedTest
	@EnumSource
	void handlerBeanComesFirst(Stack stack) {
		stack.run(HandlerPrecedenceTests::assertHandlesOnlyTakenLocks, WithHandlerBeans.class);
	}

	@ParameterizedTest
	@EnumSource
	void statusOfAWrappingExceptionComesFirst(Stack stack) {
		stack.run((client) -> List.of("/status", "/annotated")
			.forEach((path) -> get(client, path).expectStatus().isEqualTo(423)));
	}

	@Test
	void responseBodyAdviceSeesTheAnswer() {
		Stack.MVC.run((client) -> get(client, "/taken").expectBody().jsonPath("$.title").isEqualTo("Advised"),
				WithBodyAdvice.class);
	}

	@Test
	void lastResortOfSpringComesAfterTheLibrary() {
		Stack.MVC.run(HandlerPrecedenceTests::assertHandlesOnlyTakenLocks, WithAdvice.class, WithLastResort.class);
	}

	@Test
	void filterThatAsksSpringsResolverGetsTheAnswer() {
		Stack.mvc().withUserConfiguration(WithErrorView.class).run((context) -> {
			MockHttpServletResponse response = new MockHttpServletResponse();
			context.getBean("handlerExceptionResolver", HandlerExceptionResolver.class)
				.resolveException(new MockHttpServletRequest(), response, null, taken());
			assertThat(response.getStatus()).isEqualTo(409);
		});
	}

	@ParameterizedTest
	@EnumSource
	void keyIsNotTakenForALostConnection(Stack stack) {
		stack.run((client) -> get(client, "/pipe").expectStatus().isEqualTo(409));
	}

	@ParameterizedTest
	@EnumSource
	void handlerThatPassesTheExceptionBackIsAskedOnce(Stack stack) {
		WithDelegates.calls.set(0);
		stack.run((client) -> get(client, "/taken").expectStatus().isEqualTo(409), WithDelegates.class);
		assertThat(WithDelegates.calls).hasValue(1);
	}

	@Test
	void errorPageComesAfterTheLibrary() {
		Stack.WEBFLUX.run((client) -> get(client, "/taken").expectStatus().isEqualTo(409), WithErrorPage.class);
	}

	@Test
	void webFilterSeesTheAnswerInsteadOfAnError() {
		Stack.WEBFLUX.run((client) -> get(client, "/taken").expectStatus().isEqualTo(409), WithFilter.class);
	}

	private static void assertHandlesOnlyTakenLocks(WebTestClient client) {
		get(client, "/taken").expectStatus().isEqualTo(423);
		get(client, "/later").expectStatus().isEqualTo(423);
		get(client, "/unavailable").expectStatus().isEqualTo(503);
	}

	private static ResponseSpec get(WebTestClient client, String path) {
		return client.get().uri(path).exchange();
	}

	private static LockNotAcquiredException taken() {
		return new LockNotAcquiredException(LockName.of("orders"), Duration.ZERO);
	}

	enum Stack {

		MVC, WEBFLUX;

		static WebApplicationContextRunner mvc() {
			return new WebApplicationContextRunner().withUserConfiguration(Application.class)
				.withConfiguration(AutoConfigurations.of(DispatcherServletAutoConfiguration.class,
						JacksonAutoConfiguration.class, HttpMessageConvertersAutoConfiguration.class,
						WebMvcAutoConfiguration.class, LockAutoConfiguration.class));
		}

		void run(Consumer<WebTestClient> test, Class<?>... modules) {
			if (this == MVC) {
				mvc().withConfiguration(AutoConfigurations.of(modules))
					.run((context) -> test.accept(MockMvcWebTestClient.bindToApplicationContext(context)
						.configureClient()
						.responseTimeout(TestTimeouts.LIMIT)
						.build()));
				return;
			}
			new ReactiveWebApplicationContextRunner().withUserConfiguration(Application.class)
				.withConfiguration(AutoConfigurations.of(WebFluxAutoConfiguration.class,
						ErrorWebFluxAutoConfiguration.class, LockAutoConfiguration.class))
				.withConfiguration(AutoConfigurations.of(modules))
				.run((context) -> test.accept(WebTestClient.bindToApplicationContext(context)
					.configureClient()
					.responseTimeout(TestTimeouts.LIMIT)
					.build()));
		}

	}

	@Import({ FakeLockManager.class, FakeLeaderElection.class, Orders.class })
	static class Application {

	}

	@RestController
	static class Orders {

		@GetMapping("/taken")
		String now() {
			throw taken();
		}

		@GetMapping("/pipe")
		String pipe() {
			throw new LockNotAcquiredException(LockName.of("repairs", "broken pipe"), Duration.ZERO);
		}

		@GetMapping("/later")
		Mono<String> later() {
			return Mono.error(taken());
		}

		@GetMapping("/wrapped")
		String wrapped() {
			throw new IllegalStateException(taken());
		}

		@GetMapping("/deep")
		String deep() {
			throw new IllegalStateException(new ErrorResponseException(HttpStatus.LOCKED, taken()));
		}

		@GetMapping("/status")
		String status() {
			throw new ResponseStatusException(HttpStatus.LOCKED, "Somebody is editing the order", taken());
		}

		@GetMapping("/annotated")
		String annotated() {
			throw new OrderLockedException();
		}

		@GetMapping("/unavailable")
		String unavailable() {
			throw new QuorumUnavailableException(LockName.of("orders"), Duration.ZERO, 2, List.of());
		}

	}

	@ResponseStatus(HttpStatus.LOCKED)
	@SuppressWarnings("serial")
	static class OrderLockedException extends RuntimeException {

		OrderLockedException() {
			super(taken());
		}

	}

	@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
	@Import(Advice.class)
	static class WithAdvice {

	}

	@ControllerAdvice
	static class Advice {

		@ExceptionHandler
		ResponseEntity<Void> handle(LockNotAcquiredException ex) {
			return ResponseEntity.status(423).build();
		}

	}

	@AutoConfigureOrder(1)
	static class WithHandlerBeans {

		@Bean
		HandlerExceptionResolver resolver() {
			return (request, response, handler, ex) -> {
				if (!(ex instanceof LockNotAcquiredException
						&& ((HandlerMethod) handler).getBean() instanceof Orders)) {
					return null;
				}
				response.setStatus(423);
				return new ModelAndView();
			};
		}

		@Bean
		@Order(-2)
		WebExceptionHandler handler() {
			return (exchange, ex) -> {
				if (!(ex instanceof LockNotAcquiredException)) {
					return Mono.error(ex);
				}
				exchange.getResponse().setStatusCode(HttpStatus.LOCKED);
				return exchange.getResponse().setComplete();
			};
		}

	}

	static class WithErrorView implements HandlerExceptionResolver {

		@Override
		public ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response, Object handler,
				Exception ex) {
			return new ModelAndView("error");
		}

	}

	static class WithDelegates {

		static final AtomicInteger calls = new AtomicInteger();

		@Bean
		HandlerExceptionResolver resolver(ApplicationContext context) {
			return (request, response, handler, ex) -> (calls.incrementAndGet() > 1) ? null
					: context.getBean("handlerExceptionResolver", HandlerExceptionResolver.class)
						.resolveException(request, response, handler, ex);
		}

		@Bean
		@Order(-2)
		WebExceptionHandler handler(ApplicationContext context) {
			return (exchange, ex) -> (calls.incrementAndGet() > 1) ? Mono.error(ex) : context
				.getBean(DispatchExceptionHandler.class)
				.handleError(exchange, ex)
				.flatMap((result) -> context.getBean(ResponseEntityResultHandler.class).handleResult(exchange, result));
		}

	}

	@Order(-2)
	static class WithErrorPage implements ErrorWebExceptionHandler {

		@Override
		public Mono<Void> handle(ServerWebExchange exchange, Throwable ex) {
			exchange.getResponse().setStatusCode(HttpStatus.INTERNAL_SERVER_ERROR);
			return exchange.getResponse().setComplete();
		}

	}

	static class WithFilter implements WebFilter {

		@Override
		public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
			return chain.filter(exchange).onErrorMap((ex) -> new IllegalStateException("The filter has seen an error"));
		}

	}

	@ControllerAdvice
	static class WithBodyAdvice implements ResponseBodyAdvice<Object> {

		@Override
		public boolean supports(MethodParameter returnType, Class<? extends HttpMessageConverter<?>> converter) {
			return true;
		}

		@Override
		public Object beforeBodyWrite(Object body, MethodParameter returnType, MediaType contentType,
				Class<? extends HttpMessageConverter<?>> converter, ServerHttpRequest request,
				ServerHttpResponse response) {
			((ProblemDetail) body).setTitle("Advised");
			return body;
		}

	}

	/** Lets Spring Framework 7.1 render every exception. Earlier versions cannot. */
	static class WithLastResort implements WebMvcConfigurer {

		@Override
		public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
			if (ClassUtils.isPresent("org.springframework.web.method.annotation.ProblemDetailExceptionHandler", null)) {
				ExceptionHandlerExceptionResolver standard = (ExceptionHandlerExceptionResolver) resolvers.get(0);
				BeanWrapper properties = new BeanWrapperImpl(standard);
				properties.setPropertyValue("renderUnhandledExceptionsAsProblemDetails", true);
				standard.afterPropertiesSet();
			}
		}

	}

}
