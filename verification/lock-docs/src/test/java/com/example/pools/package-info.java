/**
 * Tests of callers that run on a {@code ForkJoinPool}.
 */
package com.example.pools;
