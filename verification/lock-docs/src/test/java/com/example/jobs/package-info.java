/** The examples of the page on scheduled jobs. */
package com.example.jobs;
