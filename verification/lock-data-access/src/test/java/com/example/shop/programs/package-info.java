/**
 * Generates short JPA programs, and compares what they do with and without their locks.
 * Read {@code GeneratedProgramTests} first.
 */
package com.example.shop.programs;
