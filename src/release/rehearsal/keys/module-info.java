/** Grants access to its keys only to the library, by the name that applications know. */
module shop {

	requires lock.spring.boot.autoconfigure;

	opens com.example.shop;

	opens com.example.opened to lock.spring.boot.autoconfigure;

	exports com.example.exported to lock.spring.boot.autoconfigure;

}
