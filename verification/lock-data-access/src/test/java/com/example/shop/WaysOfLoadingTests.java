package com.example.shop;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.example.shop.model.Article;
import com.example.shop.model.Branch;
import com.example.shop.model.Cart;
import com.example.shop.model.City;
import com.example.shop.model.Country;
import com.example.shop.model.Keeper;
import com.example.shop.model.Lesson;
import com.example.shop.model.Place;
import com.example.shop.model.Stock;
import com.example.shop.model.Team;
import com.example.shop.model.Vendor;
import jakarta.persistence.EntityGraph;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;

/**
 * However a request has loaded its entities, it does not notice a lock if nobody else
 * writes.
 */
class WaysOfLoadingTests extends ShopCase {

	@Test
	void entityGraphKeepsWhatIsLoadedAndWhatIsNot() {
		assertUnnoticed(() -> {
			EntityGraph<Cart> graph = this.entities.createEntityGraph(Cart.class);
			graph.addAttributeNodes("lines", "stock");
			Cart cart = this.entities.find(Cart.class, 1L, Map.of("jakarta.persistence.fetchgraph", graph));
			locked(() -> cart.total = cart.lines.size());
			see(Hibernate.isInitialized(cart.stock));
			see(Hibernate.isInitialized(cart.tasks));
		});
	}

	@Test
	void entityGraphThatLeavesOutAnEagerCollection() {
		assertUnnoticed(() -> {
			Team team = this.entities.find(Team.class, 1L,
					Map.of("jakarta.persistence.fetchgraph", this.entities.createEntityGraph(Team.class)));
			locked(() -> team.score++);
			see(Hibernate.isInitialized(team.players));
		});
	}

	@Test
	void queryForOwnersOfEagerBags() {
		assertUnnoticed(() -> {
			List<Team> teams = query("from Team", Team.class);
			locked(() -> teams.forEach((team) -> team.score = team.players.size()));
		});
	}

	@Test
	void lazyLoadUnderAFilterThatIsDisabledLater() {
		assertUnnoticed(() -> {
			session().enableFilter("open");
			Cart cart = cartWithLoadedLines();
			session().disableFilter("open");
			locked(() -> cart.lines.forEach((line) -> line.state = "shipped"));
		});
	}

	@Test
	void unusedProxyStaysUninitialized() {
		assertUnnoticed(() -> {
			Stock used = this.entities.getReference(Stock.class, 1L);
			Stock unused = this.entities.getReference(Stock.class, 2L);
			transaction(used::sell);
			locked(used::sell);
			see(Hibernate.isInitialized(unused));
		});
	}

	@Test
	void projection() {
		assertUnnoticed(() -> {
			query("select name from Stock", String.class);
			locked(() -> stock().sell());
		});
	}

	@Test
	void nativeQueryForAnEmbeddedValueThatTheTableLacks() {
		assertUnnoticed(() -> {
			Branch branch = (Branch) this.entities.createNativeQuery("select id, 5 as meters from branch", Branch.class)
				.getSingleResult();
			locked(() -> stock().sell());
			see(branch.distance.meters);
		});
	}

	@Test
	void nativeQueryForAReadOnlyColumnThatTheTableLacks() {
		assertUnnoticed(() -> {
			Place place = (Place) this.entities
				.createNativeQuery("select id, visits, 5 as meters from place", Place.class)
				.getSingleResult();
			locked(() -> stock().sell());
			see(place.meters);
		});
	}

	@Test
	void entityFromTheSecondLevelCache() {
		assertUnnoticed(() -> {
			find(Country.class, 1);
			this.entities.clear();
			Country country = find(Country.class, 1);
			locked(() -> country.visits++);
			this.entities.clear();
			see(find(Country.class, 1).visits);
		});
	}

	@Test
	void uncommittedValueDoesNotReachTheSecondLevelCache() {
		assertUnnoticed(() -> transaction(() -> {
			find(City.class, 1).people = 7;
			this.entities.flush();
			locked(() -> this.shop.elsewhere(() -> see(find(City.class, 1).people)));
		}));
	}

	@Test
	void readOnlySession() {
		assertUnnoticed(() -> {
			session().setDefaultReadOnly(true);
			Keeper keeper = find(Keeper.class, 1);
			locked(() -> see(keeper.animals.size()));
		});
	}

	@Test
	void ownerThatTheRequestHasRefreshed() {
		assertUnnoticed(() -> {
			Cart cart = cartWithLoadedLines();
			transaction(() -> this.entities.refresh(cart));
			locked(() -> cart.total = cart.lines.size());
		});
	}

	@Test
	void elementThatTheRequestHasDetached() {
		assertUnnoticed(() -> {
			Lesson lesson = course().openLessons.get(0);
			this.entities.detach(lesson);
			locked(() -> see(course().openLessons.contains(lesson)));
		});
	}

	@Test
	void entitiesWithSettersForTheirCollections() {
		assertUnnoticed(() -> {
			Article article = find(Article.class, 1);
			Stream.of(article.tags, article.reviews, find(Vendor.class, 1).getRegions()).forEach(Hibernate::initialize);
			locked(() -> article.getTags().add("c"));
		});
	}

}
