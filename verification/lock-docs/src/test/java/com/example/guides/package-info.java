/**
 * Complete files with which pages of the reference begin.
 */
package com.example.guides;
