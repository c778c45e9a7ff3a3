/**
 * The examples of the page "WebFlux and asynchronous methods".
 */
package com.example.reactive;
