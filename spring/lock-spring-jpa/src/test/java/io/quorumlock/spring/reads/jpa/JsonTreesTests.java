package io.quorumlock.spring.reads.jpa;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class JsonTreesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"b":1,"a":{"d":null,"c":[true]}} | {"a": {"c": [true], "d": null}, "b": 1} | true
			[1.0e3, 0.50, -0]                 | [1000, 0.5, 0]                          | true
			[1.0E20]                          | [100000000000000000000]                 | true
			["r\\u00f6d\\/"]                  | ["röd/"]                                | true
			[1.2345678901234567E-5]           | [0.000012345678901234567]               | true
			null                              | null                                    | true
			[1, 2]                            | [2, 1]                                  | false
			[1]                               | ["1"]                                   | false
			{"a":null}                        | {}                                      | false
			["a b"]                           | ["a  b"]                                | false
			[9007199254740993]                | [9007199254740992]                      | false
			[0.10000000000000001]             | [0.1]                                   | false
			[1.000000000000000001]            | [1.000000000000000002]                  | false
			[1e999]                           | [2e999]                                 | false
			{"a":                             | {"a":                                   | false
			""")
	void onlyTheFormOfADocumentMayDiffer(String first, String second, boolean expected) {
		assertThat(JsonTrees.areEqual(first, second)).isEqualTo(expected);
		assertThat(JsonTrees.areEqual(second, first)).isEqualTo(expected);
	}

}
