package com.example.shop;

import java.sql.Clob;
import java.util.stream.Stream;

import javax.sql.rowset.serial.SerialClob;

import com.example.shop.model.Attachment;
import com.example.shop.model.Ranking;
import com.example.shop.model.Scan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * LOBs are refreshed in a transaction, and so are columns that hold arrays. A LOB outside
 * a transaction, and a collection that is mapped as an array, may be warned of instead.
 */
class LobAndArrayTests extends ShopCase {

	@ParameterizedTest
	@EnumSource(Call.class)
	void unchangedLobsAndArraysAreKept(Call call) {
		assertUnnoticed(() -> {
			store("old", 1);
			transaction(() -> find(Attachment.class, 1));
			Attachment attachment = find(Attachment.class, 1);
			byte[] image = attachment.image;
			byte[] digest = attachment.digest;
			locked(call, () -> see(attachment.body));
			see(attachment.image == image);
			transaction(() -> digest[0]++);
		});
	}

	@Test
	void changedLobsAndArraysAreRefreshed() {
		assertThat(assertRefreshed(() -> {
			store("old", 1);
			transaction(() -> find(Attachment.class, 1));
			store("new", 2);
			locked(() -> {
				Attachment attachment = find(Attachment.class, 1);
				Stream.of(attachment.body, attachment.image[0], attachment.digest[0], attachment.sizes[0])
					.forEach(this::see);
			});
		})).containsExactly("new", "2", "2", "2");
	}

	@Test
	void changedLobOutsideATransactionIsRefreshedOrWarnedOf() {
		assertSeenOrWarnedOf("new", () -> {
			store("old", 1);
			transaction(() -> find(Attachment.class, 1));
			store("new", 2);
			locked(Call.NO_TRANSACTION, () -> see(find(Attachment.class, 1).body));
		});
	}

	@Test
	void unchangedLocatorCanStillBeRead() {
		assertUnnoticed(() -> {
			scan("old");
			transaction(() -> {
				Scan scan = find(Scan.class, 1);
				locked(() -> see(text(scan.content)));
			});
		});
	}

	@Test
	void changedLocatorIsRefreshed() {
		assertThat(assertExchanged(() -> {
			scan("old");
			transaction(() -> {
				Scan scan = find(Scan.class, 1);
				scan("new");
				locked(() -> see(text(scan.content)));
			});
		})).containsExactly("new");
	}

	@Test
	void unchangedCollectionInAnArrayIsKept() {
		assertUnnoticed(() -> {
			String[] names = find(Ranking.class, 1).names;
			locked(() -> names[0] = "c");
		});
	}

	@Test
	void changedCollectionInAnArrayIsRefreshedOrWarnedOf() {
		assertSeenOrWarnedOf("c", () -> {
			Ranking ranking = find(Ranking.class, 1);
			otherHolder("update ranking_names set names = 'c' where pos = 0");
			locked(() -> see(ranking.names[0]));
		});
	}

	/** Writes through Hibernate, because each database has its own SQL for LOBs. */
	private void store(String body, int number) {
		this.shop.elsewhere(() -> transaction(() -> {
			Attachment attachment = find(Attachment.class, 1);
			attachment.body = body;
			attachment.image = new byte[] { (byte) number };
			attachment.digest = new byte[] { (byte) number };
			attachment.sizes = new Integer[] { number };
		}));
	}

	private void scan(String text) {
		this.shop.elsewhere(() -> transaction(
				() -> find(Scan.class, 1).content = ThrowingSupplier.of(() -> new SerialClob(text.toCharArray()))
					.get()));
	}

	private static String text(Clob content) {
		return ThrowingSupplier.of(() -> content.getSubString(1, (int) content.length())).get();
	}

}
