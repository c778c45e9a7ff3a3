<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
		"https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
	<!-- A test says by its name what it does, and a table of cases may be long -->
	<suppress files="[\\/]src[\\/]test[\\/]"
			checks="FileLength|JavadocPackage|MissingJavadocMethod|MissingJavadocPackage|MissingJavadocType" />
	<!-- Javadoc is asked of the packages with offered types; elsewhere a comment says why, where that is not obvious -->
	<suppress checks="MissingJavadocMethod|MissingJavadocType"
			files="quorumlock.(node|time|testkit|validation|quorum.(acquire|lease|legacy|link|queue|session)|election.(campaign|term)|jdbc.(fence|store)|records|redis.connection|shedlock|spring.(?!fencing|integration|observation)\w+)[\\/]" />
	<suppress checks="MissingJavadocMethod|MissingJavadocType" files="quorumlock.(status.HolderOrWaiter|internal.StackSpaceCheck).java" />
	<!-- What the processes of a test print is how they talk to it -->
	<suppress files="[\\/]src[\\/]test[\\/]" id="console" />
	<!-- The test kit reports past the logging, which the applications in tests reconfigure -->
	<suppress files="[\\/]lock-testkit[\\/]" id="console" />
	<!-- A process of the comparison reports on its standard output -->
	<suppress files="benchmark.faults.Instance.java" id="console" />
	<!-- The console is where the sample shows what happens -->
	<suppress files="[\\/]sample-app[\\/]" id="console" />
</suppressions>
