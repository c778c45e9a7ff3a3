package com.example.shop.enhanced;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;

@Entity(name = "Folder")
class EnhancedFolder implements Folder {

	@Id
	long id;

	int files;

	@OneToMany(mappedBy = "folder", cascade = CascadeType.ALL, orphanRemoval = true)
	List<EnhancedDocument> documents = new ArrayList<>();

	@Override
	public int getFiles() {
		return this.files;
	}

	@Override
	public void setFiles(int files) {
		this.files = files;
	}

	@Override
	public List<? extends Document> getDocuments() {
		return this.documents;
	}

}
