package com.example.keys;

/** A key whose package the application exports, but does not open. */
public class OrderKey {

	public String shown = "";

	String hidden = "";

}
