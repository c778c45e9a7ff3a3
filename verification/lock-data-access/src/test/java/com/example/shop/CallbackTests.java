package com.example.shop;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The application's callbacks run again on an entity that is like its row. A trigger sets
 * the time of each update.
 */
class CallbackTests extends OwnShopCase {

	CallbackTests() {
		super(onPostgres(Patient.class, Order.class, Logged.class, Numbered.class, Tagged.class, Aggregate.class,
				Secret.class, Wrapped.class, Guarded.class, Stock.class),
				"create table file (id bigint primary key, text text, note text, count int, stamp timestamp, qty int)",
				"""
						create function stamp() returns trigger language plpgsql
						as $$ begin new.stamp = clock_timestamp(); return new; end $$""",
				"create trigger stamp before update on file for each row execute function stamp()");
	}

	@Override
	String firstRows() {
		return "delete from file; insert into file values (1, 'Bcd', null, 0, now(), 1)";
	}

	@Override
	String allRows() {
		return "select text, note, count from file";
	}

	@Test
	void triggerDoesNotRunTheCallbacksAgain() {
		assertOnlyTakesOver("stamp", () -> {
			locked(() -> find(Patient.class, 1).count++);
			locked(() -> see(find(Patient.class, 1).text + find(Patient.class, 1).count++));
			see(find(Patient.class, 1).loads);
		});
	}

	@Test
	void pendingChangeOfStateIsStillRecorded() {
		assertOnlyTakesOver("stamp", () -> transaction(() -> {
			Order order = find(Order.class, 1);
			order.note = "checked";
			this.entities.flush();
			order.text = "paid";
			locked(() -> see(order.text));
		}));
		assertThat(rows(allRows())).containsExactly("paid:checked:1");
	}

	@Test
	void entityThatDecryptsInPlaceIsResetBeforeItsCallbacks() {
		assertRefreshed(() -> {
			Patient patient = find(Patient.class, 1);
			otherHolder("update file set count = 5");
			locked(() -> patient.count++);
		});
		assertThat(rows(allRows())).containsExactly("Bcd:null:6");
	}

	@Test
	void changeOfTheEncryptedAttributeIsSeenInPlainText() {
		assertThat(assertRefreshed(() -> {
			Patient patient = find(Patient.class, 1);
			otherHolder("update file set text = 'Bcde'");
			locked(() -> see(patient.text += "e"));
		})).containsExactly("Abcde");
		assertThat(rows(allRows())).containsExactly("Bcdef:null:0");
	}

	@Test
	void attributeThatTheRequestHasSavedIsNoPendingChange() {
		assertThat(assertRefreshed(() -> {
			Patient patient = find(Patient.class, 1);
			transaction(() -> patient.text = "Own");
			otherHolder("update file set text = 'Bcde'");
			locked(() -> see(patient.text));
		})).containsExactly("Abcd");
	}

	@Test
	void pendingChangeIsSetAsideWhileTheCallbacksRun() {
		assertWarnedWith("paid:false:1", () -> {
			Order order = find(Order.class, 1);
			order.text = "paid";
			otherHolder("update file set qty = 0");
			locked(() -> order.note = String.valueOf(order.available));
		});
	}

	@Test
	void objectOfACallbackIsDerivedAgainDespiteAPendingChange() {
		assertWarnedWith("rival,own:called:0", () -> {
			Tagged tagged = find(Tagged.class, 1);
			tagged.note = "called";
			otherHolder("update file set text = 'rival'");
			locked(() -> tagged.tags.add("own"));
		});
	}

	@Test
	void remedyForThatWarningHelps() {
		assertRefreshed(() -> {
			Tagged tagged = find(Tagged.class, 1);
			otherHolder("update file set text = 'rival'");
			locked(() -> {
				tagged.note = "called";
				tagged.tags.add("own");
			});
		});
		assertThat(rows(allRows())).containsExactly("rival,own:called:0");
	}

	@Test
	void changeThatUndoesAnOwnWriteIsNotOverwritten() {
		assertWarnedWith("Bcd:second:1", () -> {
			Tagged tagged = find(Tagged.class, 1);
			transaction(() -> {
				tagged.note = "first";
				tagged.tags.add("own");
			});
			tagged.note = "second";
			otherHolder("update file set text = 'Bcd'");
			locked(() -> tagged.count++);
		});
	}

	@Test
	void editThatTheCallbacksOverwriteIsWarnedOf() {
		assertThat(run(true, () -> {
			Tagged tagged = find(Tagged.class, 1);
			tagged.tags.add("own");
			otherHolder("update file set count = 5");
			locked(() -> tagged.count++);
		}).warnings()).singleElement().asString().contains("have overwritten", "Tagged.tags");
	}

	@Test
	void conflictKeepsTheCallbacksFromRunning() {
		Outcome outcome = run(true, () -> {
			Patient patient = find(Patient.class, 1);
			patient.note = "called";
			otherHolder("update file set note = 'rival', count = 5");
			locked(() -> see(patient.loads + patient.note + patient.count));
		});
		assertThat(outcome.seen()).containsExactly("1called5");
		assertThat(outcome.warnings()).singleElement().asString().contains("in the same attribute");
	}

	@Test
	void pendingValueBehindASetterIsNeverDecrypted() {
		assertRefreshed(() -> {
			Secret secret = find(Secret.class, 1);
			secret.setText("Own");
			otherHolder("update file set count = 5");
			locked(() -> secret.setCount(secret.getCount() + 1));
		});
		assertThat(rows(allRows())).containsExactly("Pxo:null:6");
	}

	@Test
	void fieldThatMayReferToAnObjectThatWasSetAsideIsNotUsedForAWrite() {
		Outcome outcome = run(true, () -> {
			Wrapped wrapped = find(Wrapped.class, 1);
			wrapped.texts.note = "called";
			otherHolder("update file set count = 5");
			locked(() -> wrapped.alias.text = "paid");
		});
		assertThat(outcome.isRefusedOptimistically()).as("%s", outcome).isTrue();
		assertThat(outcome.rows()).containsExactly("Bcd:null:5");
	}

	@Test
	void objectOfACallbackThatBothHaveChangedIsNotSaved() {
		assertRefusedWith("rival:null:0", () -> {
			Tagged tagged = find(Tagged.class, 1);
			tagged.note = "called";
			tagged.tags.add("own");
			otherHolder("update file set text = 'rival'");
			locked(() -> tagged.count++);
		});
	}

	@Test
	void entityThatTheRequestHasCreatedGetsItsCallbacksToo() {
		assertWarnedWith("rival:called:1", () -> {
			given("delete from file");
			Tagged tagged = new Tagged();
			transaction(() -> this.entities.persist(tagged));
			tagged.note = "called";
			otherHolder("update file set text = 'rival'");
			locked(() -> tagged.count++);
		});
	}

	@Test
	void refusedEntityCanBeSavedOnceItHasBeenReadAgain() {
		Outcome outcome = run(true, () -> {
			Tagged tagged = find(Tagged.class, 1);
			tagged.note = "called";
			tagged.tags.add("own");
			otherHolder("update file set text = 'rival'");
			locked(() -> {
				this.entities.detach(tagged);
				find(Tagged.class, 1).count++;
			});
		});
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.rows()).containsExactly("rival:null:1");
	}

	@Test
	void transientFieldsThatDoNotDependOnTheChangeHinderNoWrite() {
		assertWarnedWith("Bcd:called:6", () -> {
			Aggregate aggregate = find(Aggregate.class, 1);
			aggregate.note = "called";
			aggregate.events.add("called");
			aggregate.comment = "by phone";
			otherHolder("update file set count = 5");
			locked(() -> aggregate.count++);
		});
	}

	@Test
	void ownUpdatePastThePersistenceContextHindersNoWrite() {
		Outcome outcome = run(true, () -> transaction(() -> {
			Order order = find(Order.class, 1);
			this.shop.jdbc().update("update file set qty = 0");
			order.note = "called";
			locked(() -> order.count++);
		}));
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.rows()).containsExactly("Bcd:called:1");
		assertThat(outcome.warnings()).singleElement().asString().contains("@PostLoad callbacks cannot run again");
	}

	@Test
	void holderThatCommitsAfterTheFirstWriteOfTheCallerIsNotTakenForTheCaller() {
		assertWarnedWith("rival,own:called:0", () -> transaction(() -> {
			Tagged tagged = find(Tagged.class, 1);
			this.shop.jdbc().execute("select txid_current()");
			tagged.note = "called";
			otherHolder("update file set text = 'rival'");
			locked(() -> tagged.tags.add("own"));
		}));
	}

	@Test
	void plainTextThatEqualsTheCipherTextIsAPendingChange() {
		assertThat(run(true, () -> {
			Patient patient = find(Patient.class, 1);
			patient.text = "Bcd";
			otherHolder("update file set count = 5");
			locked(() -> see(patient.text + patient.count));
		}).seen()).containsExactly("Bcd5");
	}

	@Test
	void plainTextThatEqualsTheFirstCipherTextOfAnEmptyColumnIsAPendingChange() {
		assertWarnedWith("Cde:null:6", () -> {
			given("update file set text = null");
			Patient patient = find(Patient.class, 1);
			transaction(() -> patient.text = "Abc");
			otherHolder("update file set count = 5");
			patient.text = "Bcd";
			locked(() -> patient.count++);
		});
	}

	@Test
	void newEntityThatDecryptsInPlaceIsWarnedOfOnlyIfItsRowChangesWhileItIsReadOnly() {
		Runnable create = () -> {
			given("delete from file");
			Patient patient = new Patient();
			patient.id = 1;
			transaction(() -> this.entities.persist(patient));
			transaction(() -> patient.text = "Abc");
			session().setReadOnly(patient, true);
		};
		Runnable read = () -> locked(() -> see(find(Patient.class, 1).text));
		assertUnnoticed(() -> {
			create.run();
			read.run();
		});
		assertThat(run(true, () -> {
			create.run();
			otherHolder("update file set text = 'Bcde'");
			read.run();
		}).warnings()).singleElement().asString().contains("a read-only");
	}

	@Test
	void plainTextThatEqualsTheCipherTextOfANewEntityIsAPendingChange() {
		assertWarnedWith("Cde:null:6", () -> {
			given("delete from file");
			Patient patient = new Patient();
			transaction(() -> this.entities.persist(patient));
			transaction(() -> patient.text = "Abc");
			otherHolder("update file set count = 5");
			patient.text = "Bcd";
			locked(() -> patient.count++);
		});
	}

	@Test
	void cipherTextOfAnotherHolderIsDecryptedDespiteAPendingChange() {
		assertWarnedWith("Xyz:called Wxy:0", () -> {
			Patient patient = find(Patient.class, 1);
			patient.note = "called ";
			otherHolder("update file set text = 'Xyz'");
			locked(() -> patient.note += patient.text);
		});
	}

	@Test
	void callbackThatFillsAFieldOnlyOnceIsWarnedOf() {
		assertThat(run(true, () -> {
			Guarded guarded = find(Guarded.class, 1);
			otherHolder("update file set text = 'rival'");
			locked(() -> see(guarded.tags));
		}).warnings()).singleElement().asString().contains("Guarded.tags", "replace that field");
	}

	@Test
	void transitionThatNeedsBothChangesIsStillRecorded() {
		assertWarnedWith("Bcd:short:8", () -> {
			given("update file set qty = 10");
			Stock stock = find(Stock.class, 1);
			stock.count = 7;
			otherHolder("update file set qty = 5");
			locked(() -> stock.count++);
		});
	}

	@Test
	void cipherTextIsNeverCopiedWithoutTheCallbacks() {
		Outcome outcome = run(true, () -> transaction(() -> {
			Patient patient = find(Patient.class, 1);
			patient.note = "called";
			this.shop.jdbc().update("update file set text = 'Xyz'");
			locked(() -> see(patient.text));
		}));
		assertThat(outcome.seen()).containsExactly("Abc");
		assertThat(outcome.warnings()).singleElement().asString().contains("that a @PostLoad callback sets");
	}

	@Test
	void callbackThatDerivesNothingCausesNoWarning() {
		assertRefreshed(() -> {
			Logged logged = find(Logged.class, 1);
			logged.note = "called";
			otherHolder("update file set count = 5");
			locked(() -> logged.count++);
		});
		assertThat(rows(allRows())).containsExactly("Bcd:called:6");
	}

	@Test
	void columnThatOnlyOthersUpdateReachesTheCallbacks() {
		assertThat(assertRefreshed(() -> {
			Order order = find(Order.class, 1);
			transaction(() -> order.note = "checked");
			otherHolder("update file set qty = 0");
			locked(() -> see(order.available));
		})).containsExactly("false");
	}

	@Test
	void valueThatOnlyTheCallbackOfAnUpdateSetsIsKept() {
		Outcome outcome = run(true, () -> {
			Numbered numbered = find(Numbered.class, 1);
			transaction(() -> numbered.text = "paid");
			otherHolder("update file set count = 5");
			locked(() -> numbered.count++);
		});
		assertThat(outcome.rows()).containsExactly("paid:No. 1:6");
	}

	/** The caller might have edited a transient field in a way that does not show. */
	private void assertWarnedWith(String row, Runnable program) {
		Outcome outcome = run(true, program);
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).singleElement().asString().contains("may not fit both changes");
		assertThat(outcome.rows()).containsExactly(row);
	}

	private void assertRefusedWith(String row, Runnable program) {
		Outcome outcome = run(true, program);
		assertThat(outcome.isRefusedOptimistically()).as("%s", outcome).isTrue();
		assertThat(outcome.failure()).hasMessageContaining("Change the entity only in the locked method");
		assertThat(outcome.warnings()).singleElement().asString().contains("have overwritten", "Tagged.tags");
		assertThat(outcome.rows()).containsExactly(row);
	}

	/** Stands for a cipher. */
	static String shift(String text, int by) {
		return (text == null) ? null : new String(text.chars().map((each) -> each + by).toArray(), 0, text.length());
	}

	@MappedSuperclass
	static class File {

		@Id
		long id;

		String text;

		String note;

		int count;

		@Column(insertable = false, updatable = false)
		LocalDateTime stamp;

		@Column(updatable = false)
		int qty;

	}

	@Entity(name = "Patient")
	@Table(name = "file")
	static class Patient extends File {

		transient int loads;

		@PostLoad
		void loaded() {
			this.loads++;
			decrypt();
		}

		@PostUpdate
		void decrypt() {
			this.text = shift(this.text, -1);
		}

		@PreUpdate
		void encrypt() {
			this.text = shift(this.text, 1);
		}

	}

	/** Counts the changes of its text. */
	@Entity(name = "Purchase")
	@Table(name = "file")
	static class Order extends File {

		transient String savedText;

		transient boolean available;

		@PostLoad
		@PostUpdate
		void remember() {
			this.savedText = this.text;
			this.available = this.qty > 0;
		}

		@PreUpdate
		void countChange() {
			this.count += this.text.equals(this.savedText) ? 0 : 1;
		}

	}

	/** Keeps its text as a list, which it writes back at each update. */
	@Entity(name = "Tagged")
	@Table(name = "file")
	static class Tagged extends File {

		transient List<String> tags = new ArrayList<>();

		@PostLoad
		void parse() {
			this.tags = new ArrayList<>(List.of(StringUtils.commaDelimitedListToStringArray(this.text)));
		}

		@PreUpdate
		void format() {
			this.text = String.join(",", this.tags);
		}

	}

	/** Has the usual transient fields, none of which depends on a column. */
	@Entity(name = "Aggregate")
	@Table(name = "file")
	static class Aggregate extends File {

		final transient Object monitor = new Object();

		final transient List<String> events = new ArrayList<>();

		/** Its element contains itself, and so has no hash code. */
		final transient Set<Object> cycle = new TreeSet<>((first, second) -> 0);

		transient boolean isNew = true;

		transient String comment;

		Aggregate() {
			this.cycle.add(List.of(this.cycle));
		}

		@PostLoad
		void loaded() {
			this.isNew = false;
		}

	}

	/** Decrypts in place, and has property access. */
	@Entity(name = "Secret")
	@Table(name = "file")
	static class Secret {

		private long id;

		private String text;

		private int count;

		@Id
		long getId() {
			return this.id;
		}

		void setId(long id) {
			this.id = id;
		}

		String getText() {
			return this.text;
		}

		void setText(String text) {
			this.text = text;
		}

		int getCount() {
			return this.count;
		}

		void setCount(int count) {
			this.count = count;
		}

		@PostLoad
		void decrypt() {
			this.text = shift(this.text, -1);
		}

		@PreUpdate
		void encrypt() {
			this.text = shift(this.text, 1);
		}

	}

	@Entity(name = "Guarded")
	@Table(name = "file")
	static class Guarded extends File {

		transient List<String> tags;

		@PostLoad
		void parse() {
			if (this.tags == null) {
				this.tags = List.of(this.text);
			}
		}

	}

	/** Notes the update with which more is ordered than there is. */
	@Entity(name = "Stock")
	@Table(name = "file")
	static class Stock extends File {

		transient boolean wasShort;

		@PostLoad
		void remember() {
			this.wasShort = this.count > this.qty;
		}

		@PreUpdate
		void noteShortage() {
			if (this.count > this.qty && !this.wasShort) {
				this.note = "short";
			}
		}

	}

	@Entity(name = "Wrapped")
	@Table(name = "file")
	static class Wrapped {

		@Id
		long id;

		int count;

		Texts texts;

		transient Texts alias;

		@PostLoad
		void bind() {
			this.alias = this.texts;
		}

	}

	@Embeddable
	static class Texts {

		String text;

		String note;

	}

	@Entity(name = "Logged")
	@Table(name = "file")
	@EntityListeners(Log.class)
	static class Logged extends File {

	}

	@Entity(name = "Numbered")
	@Table(name = "file")
	@EntityListeners(Log.class)
	static class Numbered extends File {

		@PostUpdate
		void number() {
			this.note = "No. " + this.id;
		}

	}

	public static class Log {

		@PostLoad
		void loaded(Object entity) {
			LoggerFactory.getLogger(Log.class).debug("Loaded {}", entity);
		}

	}

}
