/** The examples of the page on message listeners. */
package com.example.listeners;
