/**
 * Applications that combine locks with the annotations of other libraries.
 */
package com.example.advice;
