/**
 * The auto-configuration, and the one module that an application has to require. The
 * build adds this descriptor to the jar. ModuleAccess lets the module read the optional
 * libraries, which are therefore not listed.
 */
open module lock.spring.boot.autoconfigure {

	requires transitive lock.core;
	requires transitive lock.spring;
	requires transitive lock.spring.actuator;
	requires transitive lock.spring.datasource;
	requires transitive lock.spring.jobs;
	requires transitive lock.spring.jpa;
	requires transitive lock.spring.messaging;
	requires transitive lock.spring.transactions;

	requires java.sql;
	requires spring.beans;
	requires spring.boot;
	requires spring.boot.autoconfigure;
	requires spring.context;
	requires spring.core;

	exports io.quorumlock.spring.aot;
	exports io.quorumlock.spring.autoconfigure;
	exports io.quorumlock.spring.autoconfigure.actuate;
	exports io.quorumlock.spring.autoconfigure.aot;
	exports io.quorumlock.spring.autoconfigure.condition;
	exports io.quorumlock.spring.autoconfigure.etcd;
	exports io.quorumlock.spring.autoconfigure.jdbc;
	exports io.quorumlock.spring.autoconfigure.module;
	exports io.quorumlock.spring.autoconfigure.mongodb;
	exports io.quorumlock.spring.autoconfigure.properties;
	exports io.quorumlock.spring.autoconfigure.records;
	exports io.quorumlock.spring.autoconfigure.redis;
	exports io.quorumlock.spring.autoconfigure.store;
	exports io.quorumlock.spring.autoconfigure.transaction;

	uses java.sql.Driver;

}
