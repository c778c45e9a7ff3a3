/**
 * An application as the reference of 0.2 describes it, with every attribute of the
 * annotations and, in {@code bank.yml}, every property.
 */
package com.example.bank;
