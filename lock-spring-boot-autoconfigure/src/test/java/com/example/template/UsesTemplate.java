package com.example.template;

import io.quorumlock.template.LockTemplate;

/** A bean of an application that has the template, and no annotated method. */
public record UsesTemplate(LockTemplate locks) {
}
