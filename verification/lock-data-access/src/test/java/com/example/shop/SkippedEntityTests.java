package com.example.shop;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.testkit.PostgresDatabase;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import org.hibernate.Hibernate;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.annotations.SoftDelete;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each transactional method chooses its tenant itself, so the refresh has to skip the
 * entities. Their writes must not undo those of another holder, and must not fail if
 * nobody competes.
 */
class SkippedEntityTests {

	private static final String TABLES = """
			create table wallet (id bigint primary key, balance int, note text default 'new', code text,
			    revision int, stamp timestamp, partner_id bigint, deleted boolean default false);
			create table coins (wallet_id bigint, amount int);
			create function touch() returns trigger language plpgsql as $$
			begin
			    if new.balance = 0 then null; end if;
			    -- Counts the updates
			    NEW."revision" := old.revision + 1;
			    select clock_timestamp() into new.stamp;
			    return new;
			end $$;
			create trigger touch before update on wallet for each row execute function touch();
			""";

	private static final String NOBODY = "delete from wallet where false";

	private static Shop start(String script) {
		PostgresDatabase database = PostgresDatabase.create();
		String user = database.name() + "_clerk";
		database.execute(script + "create role %1$s; grant all on schema public to %1$s;".formatted(user)
				+ "grant pg_read_all_data, pg_write_all_data to " + user);
		return Shop.of(List.of(Wallet.class, Purse.class, Pouch.class), database.url(),
				"spring.jpa.hibernate.ddl-auto=none", "spring.datasource.hikari.connection-init-sql=set role " + user);
	}

	@Nested
	class WithPolicy extends Cases {

		WithPolicy() {
			super(start(TABLES + """
					alter table wallet enable row level security;
					create policy own on wallet using (current_setting('app.tenant', true) = 'acme');
					"""), "set local app.tenant = 'acme'");
		}

		@ParameterizedTest
		@ValueSource(strings = { "", "other" })
		void rowThatIsHiddenAtTheLookupIsNotTakenForDeleted(String firstTenant) {
			Outcome outcome = run(true, () -> {
				transaction(() -> find(Wallet.class, 2));
				locked(() -> {
					this.shop.jdbc().execute("set local app.tenant = '" + firstTenant + "'");
					int balance = find(Wallet.class, 2).balance;
					transaction(() -> find(Wallet.class, 1).balance += balance);
				});
			});
			assertThat(outcome.failure()).isNull();
			assertThat(outcome.rows()).startsWith("200:null:{5}");
		}

		@Test
		void queryShowsADeletionThatALookupMisses() {
			Outcome outcome = run(true, () -> {
				transaction(() -> find(Wallet.class, 2));
				otherHolder("delete from wallet where id = 2");
				locked(() -> transaction(() -> {
					see(query("select count(*) from Wallet where id = 2", Long.class));
					see(find(Wallet.class, 2).balance);
				}));
			});
			assertThat(outcome.seen()).containsExactly("[0]", "100");
			assertThat(outcome.warnings()).singleElement().asString().contains("row-level security hides its row");
		}

		@Test
		void methodWithoutATenantCanUseWhatItsCallerHasFound() {
			Outcome outcome = run(true, () -> {
				transaction(() -> find(Wallet.class, 2));
				locked(() -> this.shop.jdbc().update("insert into coins values (2, ?)", find(Wallet.class, 2).balance));
			});
			assertThat(outcome.failure()).isNull();
			assertThat(outcome.rows()).endsWith("100:null:{100}");
		}

	}

	@Nested
	class WithSchema extends Cases {

		WithSchema() {
			super(start(TABLES + "insert into wallet values (1, 900, null, 'B', 0, now());"
					+ "create schema acme; set search_path = acme;" + TABLES), "set local search_path = acme");
		}

	}

	abstract static class Cases extends OwnShopCase {

		private final String choice;

		Cases(Shop shop, String choice) {
			super(shop);
			this.choice = choice;
		}

		@Override
		String firstRows() {
			return "delete from coins; delete from wallet; insert into coins values (1, 5);"
					+ "insert into wallet values (1, 100, null, 'A', 0, now()), (2, 100, null, 'A', 0, now())";
		}

		@Override
		String allRows() {
			return "select balance, note, array(select amount from coins where wallet_id = id order by 1)::text "
					+ "from wallet order by id";
		}

		@ParameterizedTest
		@EnumSource(names = { "TRANSACTION", "NO_TRANSACTION" })
		void updateOfAnotherHolderIsNotOverwritten(Call call) {
			assertRefusedWith("107:null:{5}", () -> {
				Wallet wallet = read(Wallet.class);
				otherHolder("update wallet set balance = 107");
				locked(call, () -> transaction(() -> wallet.balance += 10));
			});
		}

		@ParameterizedTest
		@EnumSource(names = { "TRANSACTION", "NO_TRANSACTION" })
		void entityThatTheMethodLooksUpIsRefreshed(Call call) {
			for (Supplier<Wallet> lookUp : List.<Supplier<Wallet>>of(() -> find(Wallet.class, 1),
					() -> query("from Wallet where id = 1", Wallet.class).get(0))) {
				Function<String, Outcome> deposit = (otherHolder) -> run(true, () -> {
					Wallet wallet = read(Wallet.class);
					transaction(() -> Hibernate.initialize(wallet.coins));
					otherHolder(otherHolder.split(";"));
					locked(call, () -> transaction(() -> {
						lookUp.get().balance += 10;
						wallet.coins.add(9);
					}));
				});
				Outcome alone = deposit.apply(NOBODY);
				assertThat(alone.rows()).startsWith("110:null:{5,9}");
				assertThat(alone.warnings()).isEmpty();
				assertThat(this.shop.changeWarnings()).isEmpty();
				assertThat(deposit.apply("update wallet set balance = 107; insert into coins values (1, 7)").rows())
					.startsWith("117:null:{5,7,9}");
				assertThat(this.shop.changeWarnings()).singleElement().asString().contains("'balance'", "'coins'");
			}
		}

		@Test
		void readOnlyMethodSeesTheUpdateToo() {
			assertThat(run(true, () -> {
				read(Wallet.class);
				otherHolder("update wallet set balance = 107");
				locked(Call.READ_ONLY_TRANSACTION, () -> transaction(() -> see(find(Wallet.class, 1).balance)));
			}).seen()).containsExactly("107");
		}

		@Test
		void transferInTwoTransactionsSeesBothUpdates() {
			Outcome outcome = run(true, () -> {
				transaction(() -> query("from Wallet", Wallet.class));
				otherHolder("update wallet set balance = 107");
				locked(Call.NO_TRANSACTION, () -> {
					transaction(() -> find(Wallet.class, 1).balance -= 10);
					transaction(() -> find(Wallet.class, 2).balance += 10);
				});
			});
			assertThat(outcome.rows()).containsExactly("97:null:{5}", "117:null:{}");
		}

		@Test
		void valueThatWasReadBeforeTheLookupOfAnotherEntityIsNotWritten() {
			assertRefusedWith("107:null:{5}", () -> {
				transaction(() -> query("from Wallet", Wallet.class));
				Wallet wallet = find(Wallet.class, 1);
				otherHolder("update wallet set balance = 107");
				locked(() -> transaction(() -> wallet.balance += find(Wallet.class, 2).balance));
			});
		}

		@Test
		void lookupDoesNotTakeOverWhatTheMethodHasWrittenItself() {
			assertPassesWith(List.of("97:null:{5}", "100:null:{}"), race(NOBODY, (wallet) -> {
				this.shop.jdbc().update("update wallet set balance = balance - 3 where id = 1");
				find(Wallet.class, 1).balance -= 3;
			}));
		}

		@Test
		void entityThatIsReachedThroughALookupCanBeWritten() {
			assertThat(run(true, () -> {
				transaction(() -> this.shop.jdbc().update("update wallet set partner_id = 2 where id = 1"));
				read(Wallet.class);
				otherHolder("update wallet set balance = 107");
				locked(() -> transaction(() -> find(Wallet.class, 1).partner.balance += 10));
			}).rows()).endsWith("117:null:{}");
		}

		@Test
		void ownDeletionOfElementsAfterALookupIsNoRival() {
			Outcome outcome = run(true, race(NOBODY, (wallet) -> {
				find(Wallet.class, 1);
				this.shop.jdbc().update("delete from coins");
				wallet.coins.clear();
			}));
			assertThat(outcome.failure()).isNull();
			assertThat(outcome.rows()).startsWith("100:null:{}");
		}

		@Test
		void rowThatAnotherHolderHasClosedIsNotOpenedAgain() {
			String close = "update wallet set note = 'closed'";
			assertRefusedWith("100:closed:{5}", race(close, (wallet) -> wallet.balance += 10));
			assertThat(run(true, race(close, (wallet) -> see(find(Wallet.class, 1)))).seen()).containsExactly("null");
		}

		@Test
		void rowThatTheMethodHasClosedItselfCanStillBeFound() {
			Outcome outcome = run(true, race(NOBODY, (wallet) -> {
				wallet.note = "closed";
				this.entities.flush();
				see(find(Wallet.class, 1).note);
			}));
			assertThat(outcome.failure()).isNull();
			assertThat(outcome.rows()).startsWith("100:closed:{5}");
		}

		@Test
		void rowThatTheMethodHasDeletedWithSqlCanStillBeFound() {
			assertPassesWith(List.of("100:null:{}"), race(NOBODY, (wallet) -> {
				this.shop.jdbc().update("delete from wallet where id = 1");
				see(find(Wallet.class, 1).balance);
			}));
		}

		@Test
		void rowThatAnotherHolderHasDeletedSoftlyIsNotWritten() {
			assertRefusedWith("100:null:{5}", () -> {
				Pouch pouch = read(Pouch.class);
				otherHolder("update wallet set deleted = true");
				locked(() -> transaction(() -> pouch.balance += 10));
			});
		}

		@Test
		void rowThatTheMethodHasDeletedSoftlyCanStillBeWritten() {
			assertPassesWith(List.of("100:own:{5}", "100:null:{}"), () -> {
				Pouch pouch = read(Pouch.class);
				locked(() -> transaction(() -> {
					this.shop.jdbc().update("update wallet set deleted = true where id = 1");
					pouch.note = "own";
				}));
			});
		}

		@Test
		void changeBeforeTheLookupIsNotWritten() {
			assertRefusedWith("107:null:{5}", race("update wallet set balance = 107", (wallet) -> {
				wallet.balance += 10;
				find(Wallet.class, 1);
			}));
		}

		@Test
		void fetchedCollectionThatALookupCannotRefreshIsWarnedOf() {
			assertThat(run(true, () -> {
				transaction(() -> query("from Wallet w join fetch w.coins", Wallet.class));
				otherHolder("insert into coins values (1, 7)");
				locked(() -> transaction(() -> see(find(Wallet.class, 1).coins)));
			}).warnings()).singleElement().asString().contains("coins differs from its rows");
		}

		@Test
		void fetchedCollectionDoesNotReplaceTheRowsOfAnotherHolder() {
			assertRefusedWith("100:null:{5,7}", () -> {
				transaction(() -> query("from Wallet w join fetch w.coins", Wallet.class));
				otherHolder("insert into coins values (1, 7)");
				locked(() -> transaction(() -> find(Wallet.class, 1).coins.add(9)));
			});
		}

		@Test
		void otherColumnIsNotOverwrittenByAnEarlyFlush() {
			assertRefusedWith("100:rival:{5}", race("update wallet set note = 'rival'", (wallet) -> {
				wallet.balance += 10;
				this.entities.flush();
			}));
		}

		@Test
		void changedRowIsNotDeleted() {
			assertRefusedWith("107:null:{5}", race("update wallet set balance = 107", this.entities::remove));
		}

		@Test
		void changedCollectionIsNeitherEditedNorReplaced() {
			String insert = "insert into coins values (1, 7)";
			assertRefusedWith("100:null:{5,7}", race(insert, (wallet) -> wallet.coins.add(9)));
			assertRefusedWith("100:null:{5,7}", race(insert, (wallet) -> wallet.coins = List.of(9)));
		}

		@Test
		void updateAfterAnOwnWriteIsNotOverwrittenEither() {
			assertRefusedWith("107:own:{5}", () -> {
				Wallet wallet = read(Wallet.class);
				transaction(() -> wallet.note = "own");
				otherHolder("update wallet set balance = 107");
				locked(Call.NO_TRANSACTION, () -> transaction(() -> wallet.note = "again"));
			});
		}

		@Test
		void dynamicUpdateFailsOnlyForTheChangedColumn() {
			assertRefusedWith("107:own:{5}", () -> {
				Purse purse = read(Purse.class);
				otherHolder("update wallet set balance = 107");
				locked(Call.NO_TRANSACTION, () -> {
					transaction(() -> purse.note = "own");
					transaction(() -> purse.balance += 10);
				});
			});
		}

		@Test
		void changeToAnEntityThatIsNotWrittenHindersNoOtherWrite() {
			assertPassesWith(List.of("107:null:{5}", "110:null:{}"), race(
					"update wallet set balance = 107 where id = 1", (wallet) -> find(Wallet.class, 2).balance += 10));
		}

		@Test
		void triggerAndTransformerAreNoRivals() {
			assertPassesWith(List.of("130:null:{5,9}", "100:null:{}"), () -> {
				Wallet wallet = read(Wallet.class);
				transaction(() -> wallet.code = "lower");
				locked(Call.NO_TRANSACTION, () -> {
					transaction(() -> wallet.balance += 10);
					transaction(() -> wallet.balance += 10);
				});
				locked(Call.TRANSACTION, () -> transaction(() -> {
					wallet.balance += 10;
					wallet.coins.add(9);
				}));
			});
		}

		@Test
		void ownUpdatePastThePersistenceContextIsNoRival() {
			assertPassesWith(List.of("110:null:{5}", "100:null:{}"), race(NOBODY, (wallet) -> {
				this.shop.jdbc().update("update wallet set balance = balance + 10 where id = 1");
				wallet.balance += 10;
			}));
		}

		@Test
		void defaultOfAColumnIsNoRival() {
			assertPassesWith(List.of("100:null:{5}", "100:null:{}", "10:own:{}"), () -> {
				Purse purse = new Purse();
				purse.id = 3;
				transaction(() -> this.entities.persist(purse));
				locked(() -> transaction(() -> {
					purse.balance += 10;
					purse.note = "own";
				}));
			});
		}

		@Test
		void writeAfterTheCallIsNotChecked() {
			assertPassesWith(List.of("1:null:{5}", "107:null:{}"), () -> {
				Wallet wallet = read(Wallet.class);
				locked(Call.TRANSACTION, () -> transaction(() -> see(wallet.balance)));
				otherHolder("update wallet set balance = 107");
				transaction(() -> wallet.balance = 1);
			});
		}

		private Runnable race(String otherHolder, Consumer<Wallet> work) {
			return () -> {
				Wallet wallet = read(Wallet.class);
				transaction(() -> Hibernate.initialize(wallet.coins));
				otherHolder(otherHolder);
				locked(Call.TRANSACTION, () -> transaction(() -> work.accept(wallet)));
			};
		}

		private <T> T read(Class<T> type) {
			transaction(() -> find(type, 1));
			return find(type, 1);
		}

		private void assertRefusedWith(String firstRow, Runnable program) {
			Outcome outcome = run(true, program);
			assertThat(outcome.isRefusedOptimistically()).as("%s", outcome).isTrue();
			assertThat(outcome.failure()).hasMessageContaining("TransactionExecutionListener");
			assertThat(outcome.rows()).startsWith(firstRow);
		}

		private void assertPassesWith(List<String> rows, Runnable program) {
			Outcome outcome = run(true, program);
			assertThat(outcome.failure()).isNull();
			assertThat(outcome.rows()).isEqualTo(rows);
			assertThat(outcome.warnings()).isNotEmpty().allMatch((each) -> each.contains("was not refreshed"));
		}

		@Override
		void transaction(Runnable work) {
			super.transaction(() -> {
				this.shop.jdbc().execute(this.choice);
				work.run();
			});
		}

		@Override
		void otherHolder(String... statements) {
			this.shop.elsewhere(() -> transaction(() -> this.shop.jdbc().batchUpdate(statements)));
		}

		@Override
		List<String> rows(String query) {
			List<String> rows = new ArrayList<>();
			transaction(() -> rows.addAll(super.rows(query)));
			return rows;
		}

	}

	/** Hibernate does not know that the database sets the last three columns. */
	@MappedSuperclass
	static class Money {

		@Id
		long id;

		int balance;

		String note;

		@ColumnTransformer(write = "upper(?)")
		String code;

		int revision;

		LocalDateTime stamp;

	}

	@Entity(name = "Wallet")
	@SQLRestriction("note is distinct from 'closed'")
	static class Wallet extends Money {

		@ManyToOne
		Wallet partner;

		@ElementCollection
		@CollectionTable(name = "coins", joinColumns = @JoinColumn(name = "wallet_id"))
		@Column(name = "amount")
		List<Integer> coins;

	}

	@Entity(name = "Purse")
	@Table(name = "wallet")
	@DynamicInsert
	@DynamicUpdate
	static class Purse extends Money {

	}

	@Entity(name = "Pouch")
	@Table(name = "wallet")
	@SoftDelete
	static class Pouch extends Money {

	}

}
