/**
 * Checks that a lock leaves common JPA programs alone if nobody else writes, and that a
 * program sees what another holder has written. {@code ShopCase} is the base of the
 * tests.
 */
package com.example.shop;
