/** Puts the project in src/newcomer/project on the module path, with the module names of version 0.5. */
open module shop {

	requires lock.core;

	requires lock.spring.boot.autoconfigure;

	requires spring.boot;

	requires spring.boot.autoconfigure;

	requires spring.context;

}
