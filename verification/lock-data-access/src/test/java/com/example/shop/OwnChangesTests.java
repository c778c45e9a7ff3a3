package com.example.shop;

import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;

import com.example.shop.model.Cart;
import com.example.shop.model.Contract;
import com.example.shop.model.Customer;
import com.example.shop.model.Line;
import com.example.shop.model.Meeting;
import com.example.shop.model.Options;
import com.example.shop.model.Policy;
import com.example.shop.model.Price;
import com.example.shop.model.Profile;
import com.example.shop.model.Setting;
import com.example.shop.model.Stock;
import com.example.shop.model.Survey;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A lock keeps what the request itself has changed in an entity, whether it is saved or
 * not.
 */
class OwnChangesTests extends ShopCase {

	@Test
	void valueThatAFormHasBound() {
		assertUnnoticed(() -> {
			Stock stock = stock();
			stock.sold = 7;
			locked(() -> this.entities.merge(stock));
		});
	}

	@Test
	void entityThatIsNotInsertedYet() {
		assertUnnoticed(() -> transaction(() -> {
			this.entities.persist(new Line(4, cart()));
			locked(() -> stock().sell());
		}));
	}

	@Test
	void embeddedObjectWhoseDecimalTheColumnHasRounded() {
		assertUnnoticed(() -> {
			Price price = cart().price;
			transaction(() -> price.net = new BigDecimal("11.8881"));
			locked(() -> see(cart().price.net));
			transaction(() -> price.note = "gift");
		});
	}

	@Test
	void timeThatTheColumnHasRoundedAndMovedToAnotherZone() {
		assertUnnoticed(() -> {
			Meeting meeting = find(Meeting.class, 1);
			transaction(
					() -> meeting.starts = ZonedDateTime.parse("2030-01-01T10:00:00.123456789+01:00[Europe/Paris]"));
			locked(() -> see(meeting.starts));
		});
	}

	@Test
	void emptyEmbeddedObjectThatWouldBeLoadedAsNull() {
		assertUnnoticed(() -> {
			Cart cart = newCart();
			cart.price = new Price();
			transaction(() -> this.entities.persist(cart));
			locked(() -> cart.price.note = "gift");
		});
	}

	@Test
	void convertedValueWithoutAnEqualsMethod() {
		assertUnnoticed(() -> {
			Options options = find(Setting.class, 1).options;
			locked(() -> options.level++);
		});
	}

	@Test
	void mapInAJsonColumn() {
		assertUnnoticed(() -> {
			Survey survey = new Survey();
			Map<String, Integer> answers = new HashMap<>(Map.of("a", 1));
			survey.id = 2;
			survey.answers = answers;
			transaction(() -> this.entities.persist(survey));
			locked(() -> answers.put("b", 2));
		});
	}

	@Test
	void transientStateThatPostLoadWouldReset() {
		assertUnnoticed(() -> {
			Profile profile = find(Profile.class, 1);
			profile.flags.add("b");
			locked(profile::pack);
		});
	}

	@Test
	void referenceToAParentThatTheRequestHasHidden() {
		assertUnnoticed(() -> {
			Contract contract = find(Contract.class, 1);
			transaction(() -> contract.customer.gone = true);
			locked(() -> contract.state = "ended");
		});
	}

	@Test
	void parentThatWasHiddenBeforeItsChildWasLoaded() {
		assertUnnoticed(() -> {
			transaction(() -> find(Customer.class, 1).gone = true);
			Contract contract = find(Contract.class, 1);
			locked(() -> see(contract.customer == null));
		});
	}

	@Test
	void hiddenParentThatWasChangedAndMadeReadOnly() {
		assertWarnedOf("a read-only " + Customer.class.getName(), () -> {
			Customer customer = find(Customer.class, 1);
			transaction(() -> customer.gone = true);
			Contract contract = find(Contract.class, 1);
			customer.gone = false;
			session().setReadOnly(customer, true);
			locked(() -> see(contract.customer == null));
		});
	}

	/**
	 * This looks like a reference that another holder has set, which must not be lost.
	 */
	@Test
	void referenceIsFilledIfTheRequestHasMadeItsTargetVisibleAgain() {
		assertRefreshed(() -> {
			Customer customer = find(Customer.class, 1);
			transaction(() -> customer.gone = true);
			Contract contract = find(Contract.class, 1);
			transaction(() -> customer.gone = false);
			locked(() -> contract.state = "ended");
		});
		assertThat(rows("select customer_id, state from contract where id = 1")).containsExactly("1:ended");
	}

	@Test
	void auditRecordOfChangesBeforeAndUnderTheLock() {
		assertUnnoticed(() -> transaction(() -> {
			Policy policy = find(Policy.class, 1);
			policy.premium++;
			policy.tags.add("a");
			this.entities.flush();
			locked(() -> {
				policy.claims++;
				policy.tags.add("b");
			});
		}));
		assertThat(rows("select premium_mod, claims_mod, tags_mod from policy_aud")).containsExactly("true:true:true");
	}

}
