package com.example.shop.model;

import jakarta.persistence.Embeddable;

/** An immutable embeddable. */
@Embeddable
public record Money(Integer cents, String currency) {
}
