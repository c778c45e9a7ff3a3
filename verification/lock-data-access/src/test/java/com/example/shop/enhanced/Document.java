package com.example.shop.enhanced;

/** An entity with a lazy column. */
public interface Document {

	void view();

	String getBody();

	void setBody(String body);

	Folder getFolder();

}
