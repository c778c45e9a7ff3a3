package com.example.shop.model;

import jakarta.persistence.AttributeConverter;

/** Stores options as {@code level=5}. */
public class OptionsConverter implements AttributeConverter<Options, String> {

	private static final String PREFIX = "level=";

	@Override
	public String convertToDatabaseColumn(Options options) {
		return (options != null) ? PREFIX + options.level : null;
	}

	@Override
	public Options convertToEntityAttribute(String column) {
		if (column == null) {
			return null;
		}
		Options options = new Options();
		options.level = Integer.parseInt(column.substring(PREFIX.length()));
		return options;
	}

}
