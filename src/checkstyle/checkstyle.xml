<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Only what spring-javaformat, javac and Error Prone do not already say. -->
<module name="Checker">
	<property name="charset" value="UTF-8" />
	<property name="fileExtensions" value="java" />
	<property name="severity" value="error" />
	<property name="tabWidth" value="4" />

	<module name="SuppressionFilter">
		<property name="file" value="${checkstyle.suppressions.file}" />
	</module>
	<module name="SuppressWarningsFilter" />

	<!-- Files -->
	<module name="NewlineAtEndOfFile">
		<property name="lineSeparator" value="lf_cr_crlf" />
	</module>
	<module name="FileLength">
		<property name="max" value="500"/>
	</module>
	<module name="LineLength">
		<property name="max" value="120" />
		<property name="ignorePattern" value="^(package|import) |https?://" />
	</module>
	<module name="JavadocPackage" />
	<module name="RegexpSingleline">
		<property name="format" value="\S\s+$" />
		<property name="message" value="Trailing white space." />
	</module>
	<module name="RegexpSingleline">
		<property name="format" value="@since (?!\d+\.\d+\.\d+\b)" />
		<property name="message" value="Write the version with three numbers, such as 1.0.0." />
	</module>

	<module name="TreeWalker">
		<module name="SuppressWarningsHolder" />

		<!-- Imports -->
		<module name="AvoidStarImport" />
		<module name="RedundantImport" />
		<module name="UnusedImports" />
		<module name="IllegalImport">
			<property name="illegalPkgs" value="sun, com.sun, junit, org.junit.runner" />
			<property name="illegalClasses" value="org.junit.Test, org.junit.Assert, org.junit.jupiter.api.Assertions" />
			<message key="import.illegal" value="Do not import {0}: tests use JUnit Jupiter and AssertJ, and nothing uses JDK internals." />
		</module>

		<!-- Output -->
		<module name="RegexpSinglelineJava">
			<property name="id" value="console" />
			<property name="format" value="System\.(out|err)\b|\.printStackTrace\(\)" />
			<property name="message" value="Write to a logger, not to the console." />
			<property name="ignoreComments" value="true" />
		</module>

		<!-- Javadoc -->
		<module name="MissingJavadocPackage" />
		<module name="MissingJavadocMethod">
			<property name="scope" value="public" />
		</module>
		<module name="MissingJavadocType">
			<property name="scope" value="public" />
		</module>
		<module name="InvalidJavadocPosition" />
		<module name="SummaryJavadoc" />
		<module name="NonEmptyAtclauseDescription" />

		<!-- Code -->
		<module name="ArrayTypeStyle" />
		<module name="AvoidNestedBlocks">
			<property name="allowInSwitchCase" value="true" />
		</module>
		<module name="EmptyStatement" />
		<module name="EqualsHashCode" />
		<module name="FinalClass" />
		<module name="HideUtilityClassConstructor">
			<property name="ignoreAnnotatedBy" value="SpringBootApplication, AutoConfiguration" />
		</module>
		<module name="ModifierOrder" />
		<module name="MultipleVariableDeclarations" />
		<module name="NeedBraces" />
		<module name="OneStatementPerLine" />
		<module name="OneTopLevelClass" />
		<module name="OuterTypeFilename" />
		<module name="SimplifyBooleanExpression" />
		<module name="SimplifyBooleanReturn" />
		<module name="UpperEll" />
	</module>
</module>
