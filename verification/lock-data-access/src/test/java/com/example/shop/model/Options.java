package com.example.shop.model;

import java.io.Serializable;

/** A mutable value without an equals method, which a converter stores as a string. */
public class Options implements Serializable {

	public int level;

}
