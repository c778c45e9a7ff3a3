package com.example.shop.enhanced;

import java.util.List;

/** The parent of documents. */
public interface Folder {

	int getFiles();

	void setFiles(int files);

	List<? extends Document> getDocuments();

}
