/**
 * Tests that follow the advice of the guide. Each of them shows a problem in a small
 * application, and then shows that the advice ends it.
 */
package com.example.remedies;
