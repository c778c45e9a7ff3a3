package com.example.migrating;

import io.quorumlock.template.LockTemplate;

/**
 * The fields that the examples need.
 */
abstract class Shop {

	Payments payments;

	LockTemplate locks;

}
