/**
 * The Spring Security configuration that the reference shows for the endpoints.
 */
package com.example.security;
