/**
 * A small bank that adds to one balance through each ordinary data access library.
 */
package com.example.bank;
