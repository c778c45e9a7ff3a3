/**
 * The example for Spring Batch.
 */
package com.example.batch;
