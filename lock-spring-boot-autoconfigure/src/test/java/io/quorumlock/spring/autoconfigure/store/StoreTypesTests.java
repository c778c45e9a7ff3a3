package io.quorumlock.spring.autoconfigure.store;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for how {@link StoreTypes} reads {@code lock.nodes}. */
class StoreTypesTests {

	private final StoreTypes types = StoreTypes.load(null);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# lock.nodes                               | votes | entries
			datasource,mongodb                         | 2 | datasource mongodb
			mongodb://a:1,b:2,c:3/shop,datasource      | 2 | mongodb://a:1,b:2,c:3/shop datasource
			mongodb://a,b,redis://c,mongodb            | 3 | mongodb://a,b redis://c mongodb
			mongodb://a/shop?compressors=zlib,zstd     | 1 | mongodb://a/shop?compressors=zlib,zstd
			mongodb://a/shop,datasorce                 | 2 | mongodb://a/shop datasorce
			mongodb://a,http://b                       | 2 | mongodb://a http://b
			mongodb+srv://a.b.c/shop,mongodb://d/shop  | 2 | mongodb+srv://a.b.c/shop mongodb://d/shop
			etcd://a,redis://b,etcds://c,etcd://d      | 2 | etcd://a redis://b etcds://c etcd://d
			redis://a,b                                | 2 | redis://a b
			""")
	void entriesAreJoinedAndCounted(String nodes, int votes, String entries) {
		List<String> split = List.of(nodes.split(","));
		assertThat(this.types.entries(split)).extracting(StoreTypes.Entry::text).containsExactly(entries.split(" "));
		assertThat(this.types.votes(split)).isEqualTo(votes);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			datasource,          datasource
			mongodb,             mongodb
			mongodb:db:27017,    mongodb://db:27017/…
			mongodb:a.example,   mongodb+srv://a.example/…
			etcd,                etcd://…
			mongodb:6379,        redis://mongodb:6379
			etcd:6379,           redis://etcd:6379
			""")
	void registeredNodeBecomesAnEntry(String node, String entry) {
		assertThat(this.types.entryOf(node)).isEqualTo(entry);
	}

}
