/** The examples of the page on leader election. */
package com.example.leadership;
