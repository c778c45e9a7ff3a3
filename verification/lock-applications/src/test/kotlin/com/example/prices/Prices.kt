package com.example.prices

import io.quorumlock.FencingToken
import kotlinx.coroutines.delay
import org.springframework.stereotype.Component
import java.util.concurrent.CopyOnWriteArrayList

@Component
class Prices {

	val tokens = CopyOnWriteArrayList<FencingToken>()

	suspend fun download(supplier: String): List<String> {
		delay(1)
		return listOf("$supplier: 5", "$supplier: 7")
	}

	fun save(list: List<String>, token: FencingToken): Int {
		tokens.add(token)
		return list.size
	}

}
