package com.example.security;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfTokenRequestAttributeHandler;

@Configuration(proxyBeanMethods = false)
class ActuatorSecurity {

	// tag::actuator-security[]
	@Bean
	@Order(1)
	SecurityFilterChain actuatorFilterChain(HttpSecurity http) throws Exception {
		http.securityMatcher("/actuator/**");
		http.authorizeHttpRequests((requests) -> {
			requests.requestMatchers(HttpMethod.GET, "/actuator/health/**").permitAll();
			requests.requestMatchers(HttpMethod.GET, "/actuator/**").hasRole("VIEWER");
			requests.anyRequest().hasRole("OPERATOR");
		});
		http.httpBasic(Customizer.withDefaults());

		// The buttons of the console read the CSRF token from the cookie XSRF-TOKEN.
		// The name null makes Spring Security set that cookie with the first response.
		CsrfTokenRequestAttributeHandler handler = new CsrfTokenRequestAttributeHandler();
		handler.setCsrfRequestAttributeName(null);
		http.csrf((csrf) -> {
			csrf.csrfTokenRepository(CookieCsrfTokenRepository.withHttpOnlyFalse());
			csrf.csrfTokenRequestHandler(handler);
		});
		return http.build();
	}
	// end::actuator-security[]

}
