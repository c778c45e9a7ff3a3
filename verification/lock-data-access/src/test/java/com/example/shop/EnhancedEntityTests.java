package com.example.shop;

import java.util.List;

import com.example.shop.enhanced.Document;
import com.example.shop.enhanced.Enhancement;
import com.example.shop.enhanced.Folder;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Entities with bytecode enhancement track their own changes, and load columns lazily.
 */
class EnhancedEntityTests extends ShopCase {

	@Test
	void lazyColumnIsLoadedOnlyIfTheProgramReadsIt() {
		Outcome outcome = assertUnnoticed(() -> {
			Document read = document(1);
			Document unread = document(2);
			see(read.getBody());
			locked(() -> {
				read.setBody(read.getBody() + " text");
				unread.view();
			});
			see(Hibernate.isPropertyInitialized(unread, "body"));
		});
		assertThat(outcome.seen()).containsExactly("old", "false");
	}

	@Test
	void writeToAColumnThatWasNeverLoadedIsKept() {
		assertUnnoticed(() -> {
			Document document = document(1);
			document.setBody("new");
			locked(document::view);
		});
	}

	@Test
	void writeToAnEntityThatWasNeverLoadedIsKept() {
		assertUnnoticed(() -> {
			Document document = document(1);
			document.getFolder().setFiles(3);
			locked(document::view);
		});
	}

	@Test
	void orphanIsRemovedFromAListThatTheCallerHasKept() {
		assertUnnoticed(() -> {
			List<? extends Document> documents = folder().getDocuments();
			Document first = document(1);
			Hibernate.initialize(documents);
			locked(() -> documents.remove(first));
		});
	}

	@Test
	void changedColumnsAreRefreshed() {
		assertRefreshed(() -> {
			Document document = document(1);
			see(document.getBody());
			otherHolder("update document set views = 5, body = 'new'");
			locked(() -> {
				document.view();
				document.setBody(document.getBody() + " text");
			});
		});
		assertThat(rows("select views, body from document where id = 1")).containsExactly("6:new text");
	}

	@Test
	void changedCollectionIsRefreshed() {
		assertRefreshed(() -> {
			Folder folder = folder();
			Hibernate.initialize(folder.getDocuments());
			otherHolder("insert into document (id, views, folder_id) values (3, 0, 1)");
			locked(() -> folder.setFiles(folder.getDocuments().size()));
		});
		assertThat(rows("select files from folder")).containsExactly("3");
	}

	private Document document(long id) {
		return find(Enhancement.DOCUMENT, id);
	}

	private Folder folder() {
		return find(Enhancement.FOLDER, 1);
	}

}
