/**
 * Entities with Hibernate's bytecode enhancement. Tests know only their interfaces, so
 * that nothing loads their classes before {@code Enhancement} has changed them.
 */
package com.example.shop.enhanced;
