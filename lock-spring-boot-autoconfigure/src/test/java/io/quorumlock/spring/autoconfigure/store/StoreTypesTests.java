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
			DATASOURCE,MongoDB,Datasorce               | 3 | datasource mongodb Datasorce
			REDIS://Ann:p1antedPW@A,RedisS://B         | 2 | redis://Ann:p1antedPW@A rediss://B
			MongoDB://A,B/Shop,MONGODB+SRV://C/Shop    | 2 | mongodb://A,B/Shop mongodb+srv://C/Shop
			ETCD://A,EtcdS://B,DataSource              | 2 | etcd://A etcds://B datasource
			""")
	void entriesAreJoinedAndCounted(String nodes, int votes, String entries) {
		List<String> split = List.of(nodes.split(","));
		assertThat(this.types.entries(split)).extracting(StoreTypes.Entry::text).containsExactly(entries.split(" "));
		assertThat(this.types.votes(split)).isEqualTo(votes);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			DATASOURCE,Mongo              | DATASOURCE,Mongo
			datasource,redis://:p1anted@a | datasource,redis://******
			redis://:p1anted,word,w@a     | redis://******,******,******
			word,pw@a                     | ******,******
			jdbc:h2://a?password=p1anted  | ******
			x7Kq29fLp0                    | ******
			""")
	void onlyWhatCannotBeASecretIsShown(String nodes, String shown) {
		assertThat(this.types.shown(List.of(nodes.split(",")))).isEqualTo(shown);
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
