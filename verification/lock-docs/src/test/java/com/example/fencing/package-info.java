/**
 * The example with which the section on fencing begins.
 */
package com.example.fencing;
