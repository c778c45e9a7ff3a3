/**
 * An application as the reference of 0.3 describes it, with what that version has added:
 * items, scheduled times, commands for jobs, and permits.
 */
package com.example.library;
