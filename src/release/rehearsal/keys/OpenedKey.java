package com.example.opened;

import java.util.Date;

/** A key whose date is in a private field. */
public final class OpenedKey {

	private final Date date = new Date(0);

	@Override
	public String toString() {
		return "opened " + this.date;
	}

}
