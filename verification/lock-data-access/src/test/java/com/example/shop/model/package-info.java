/**
 * Entities as applications commonly map them. The generated programs find their
 * attributes by reflection, so they also use each attribute that is added here.
 */
package com.example.shop.model;
