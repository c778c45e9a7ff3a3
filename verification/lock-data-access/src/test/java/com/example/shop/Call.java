package com.example.shop;

/** The kinds of method through which a program runs a piece of work. */
public enum Call {

	/** A method with {@code @Transactional}. */
	TRANSACTION,

	/** A method with {@code @Transactional(readOnly = true)}. */
	READ_ONLY_TRANSACTION,

	/** A method with {@code REQUIRES_NEW}. */
	NEW_TRANSACTION,

	/** A method without {@code @Transactional}. */
	NO_TRANSACTION

}
