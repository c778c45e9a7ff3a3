package com.example.advice;

import org.springframework.context.annotation.Configuration;
import org.springframework.retry.annotation.EnableRetry;

@Configuration
@EnableRetry(order = 1)
class RetryConfiguration {

}
