package com.example.service;

/**
 * The method that each build of the service locks in its own way.
 */
public interface Work {

	void run();

}
