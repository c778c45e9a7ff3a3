package com.example.reactive;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class ImportController {

	private final ImportService imports;

	public ImportController(ImportService imports) {
		this.imports = imports;
	}

	@PostMapping("/imports/{supplier}")
	public Mono<Long> importPrices(@PathVariable String supplier) {
		return this.imports.importPrices(supplier);
	}

	@PostMapping(path = "/imports/{supplier}/progress", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	public Flux<String> importWithProgress(@PathVariable String supplier) {
		return this.imports.importWithProgress(supplier);
	}

}
