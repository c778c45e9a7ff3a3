/**
 * The application that the page "Getting started" builds.
 */
package com.example.demo;
