/**
 * The one module that an application has to require. It passes on the automatic modules
 * that have the code. The build adds this descriptor to the finished jar.
 * <p>
 * It must require no module of Spring. Maven would move that module from the class path
 * to the module path, where it cannot reach the beans in a package that is not open.
 */
module lock.spring.boot.autoconfigure {

	requires transitive lock.core;
	requires transitive lock.spring;
	requires transitive lock.spring.actuator;
	requires transitive lock.spring.boot.wiring;
	requires transitive lock.spring.datasource;
	requires transitive lock.spring.jobs;
	requires transitive lock.spring.jpa;
	requires transitive lock.spring.messaging;
	requires transitive lock.spring.transactions;

	exports io.quorumlock.spring.module to lock.spring.boot.wiring;

}
