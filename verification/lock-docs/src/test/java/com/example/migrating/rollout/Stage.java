package com.example.migrating.rollout;

/** A version of an application on its way from another lock library. */
enum Stage {

	/** Has only the former library. */
	OLD,

	/** Takes both locks, as in the first deployment of the guide. */
	BOTH,

	/** Has only this library, as in the second deployment. */
	NEW

}
