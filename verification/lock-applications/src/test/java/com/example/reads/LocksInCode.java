package com.example.reads;

import io.quorumlock.LockManager;

/** A bean of an application that has a lock manager, and no annotated method. */
public record LocksInCode(LockManager locks) {

}
