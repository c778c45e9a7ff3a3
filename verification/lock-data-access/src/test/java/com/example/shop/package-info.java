/**
 * Checks that a lock changes nothing in a JPA program if nobody else writes, and that the
 * program sees what another holder has written. {@code ShopCase} is the base of the
 * tests.
 */
package com.example.shop;
