/** Superclasses for the tests of methods that a bean inherits from another package. */
package com.example.advice.base;
