package com.example.shop.enhanced;

import jakarta.persistence.Basic;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

@Entity(name = "Document")
class EnhancedDocument implements Document {

	@Id
	long id;

	int views;

	@Basic(fetch = FetchType.LAZY)
	String body;

	@ManyToOne(fetch = FetchType.LAZY)
	EnhancedFolder folder;

	@Override
	public void view() {
		this.views++;
	}

	@Override
	public String getBody() {
		return this.body;
	}

	@Override
	public void setBody(String body) {
		this.body = body;
	}

	@Override
	public Folder getFolder() {
		return this.folder;
	}

}
