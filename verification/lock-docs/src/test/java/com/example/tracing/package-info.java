/**
 * The example of the section on tracing.
 */
package com.example.tracing;
