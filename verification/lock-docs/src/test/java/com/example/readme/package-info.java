/**
 * The service that the README shows.
 */
package com.example.readme;
