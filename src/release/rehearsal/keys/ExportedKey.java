package com.example.exported;

import java.util.Date;

/** A key whose date is in a public field. */
public final class ExportedKey {

	public final Date date = new Date(0);

	@Override
	public String toString() {
		return "exported " + this.date;
	}

}
