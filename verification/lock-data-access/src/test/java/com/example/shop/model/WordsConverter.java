package com.example.shop.model;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.AttributeConverter;

import org.springframework.util.StringUtils;

/**
 * Stores a list with commas between its words, and reads an empty column as an empty
 * list.
 */
public class WordsConverter implements AttributeConverter<List<String>, String> {

	@Override
	public String convertToDatabaseColumn(List<String> words) {
		return (words == null || words.isEmpty()) ? null : String.join(",", words);
	}

	@Override
	public List<String> convertToEntityAttribute(String column) {
		return new ArrayList<>(List.of(StringUtils.commaDelimitedListToStringArray(column)));
	}

}
