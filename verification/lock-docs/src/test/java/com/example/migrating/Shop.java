package com.example.migrating;

/**
 * The fields that the examples need.
 */
abstract class Shop {

	Payments payments;

}
