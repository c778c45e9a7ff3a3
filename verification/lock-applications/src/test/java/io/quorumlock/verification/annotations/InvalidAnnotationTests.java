package io.quorumlock.verification.annotations;

import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.engine.NamePattern;
import io.quorumlock.spring.leader.LeaderDefinitionReader;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.lock.advice.LockDefinitionReader;
import io.quorumlock.spring.lock.advice.LockInspection;
import io.quorumlock.spring.lock.advice.LockInspection.Manager;
import io.quorumlock.spring.lock.advice.LockTimes;
import io.quorumlock.spring.method.AnnotatedMethodPointcut;
import io.quorumlock.spring.method.AnnotatedMethods;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.ProxyInterceptionCheck;
import io.quorumlock.spring.method.job.JobSupport;
import io.quorumlock.spring.schedule.run.CoordinatedJobSupport;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.mockito.Mockito.mock;

/**
 * Tests for the uses of {@link DistributedLock} and {@link LeaderOnly} with which an
 * application fails to start.
 */
class InvalidAnnotationTests {

	private static final LockPolicy POLICY = new LockPolicy(Duration.ofHours(1), Duration.ofMinutes(1),
			List.of(new NamePattern("a"), new NamePattern("b"), new NamePattern("order*")), null);

	static Stream<Arguments> mistakes() {
		return Stream.of(arguments(Kind.LOCK, "noName", "the lock has no name", "@DistributedLock(\"orders\")"),
				arguments(Kind.LOCK, "noPermits", "'permits' must be from 1 to 100", "permits = 3"),
				arguments(Kind.LOCK, "fencedPermits", "its transaction cannot be fenced", "Remove permits"),
				arguments(Kind.LOCK, "scheduledPermits", "has no use for permits", "Remove permits"),
				arguments(Kind.LOCK, "blankName", "the lock has no name", "@DistributedLock(\"orders\")"),
				arguments(Kind.LOCK, "illegalName", "name = \"my orders\" cannot be used", "put values of arguments"),
				arguments(Kind.LOCK, "expressionInName", "name = \"#{order}\" cannot be used", "into 'key'"),
				arguments(Kind.LOCK, "unknownPlaceholder", "Could not resolve placeholder 'absent'", "Write a name"),
				arguments(Kind.LOCK, "badKey", "no argument is named 'ordr'", "Use one of #a0"),
				arguments(Kind.LOCK, "unknownProperty", "String has no 'nam'", "property or method of String"),
				arguments(Kind.LOCK, "blankKey", "not a SpEL expression", "remove the key"),
				arguments(Kind.LOCK, "malformedKey", "not a SpEL expression", "Correct the syntax"),
				arguments(Kind.LOCK, "bareKey", "neither an argument nor a string", "Write '#order'"),
				arguments(Kind.LOCK, "mapKey", "it is a map", "Write a list"),
				arguments(Kind.LOCK, "keyWithoutTarget", "has no target object", "Call it on an argument"),
				arguments(Kind.LOCK, "keyWithBean", "is not allowed", "Use their properties"),
				arguments(Kind.LOCK, "assigningKey", "would change something", "Use properties and methods"),
				arguments(Kind.LOCK, "placeholderInKey", "placeholder 'absent'", "define each property"),
				arguments(Kind.LOCK, "unstableKey", "differs between equal values", "equal data gives the same"),
				arguments(Kind.LOCK, "badLeaseTime", "leaseTime = \"soon\" cannot be used", "such as \"30s\""),
				arguments(Kind.LOCK, "noUnit", "waitTime = \"5\" cannot be used: it has no unit", "such as \"30s\""),
				arguments(Kind.LOCK, "zeroLeaseTime", "'leaseTime' must be more than zero", "such as \"30s\""),
				arguments(Kind.LOCK, "negativeWaitTime", "'waitTime' must be between zero", "such as \"30s\""),
				arguments(Kind.LOCK, "skipPrimitive", "return type is the primitive int", "onContention = THROW"),
				arguments(Kind.LOCK, "future", "it returns Future", "Return a CompletionStage"),
				arguments(Kind.LOCK, "skipPrimitiveIfUnavailable", "return type is the primitive long",
						"onUnavailable = THROW"),
				arguments(Kind.LOCK, "cancelPlain", "onLeaseLost = CANCEL has nothing to cancel",
						"onLeaseLost = INTERRUPT"),
				arguments(Kind.LOCK, "interruptPublisher", "onLeaseLost = INTERRUPT has no thread",
						"onLeaseLost = CANCEL"),
				arguments(Kind.LOCK, "contradiction", "onLost = SIGNAL contradicts onLeaseLost = INTERRUPT",
						"Remove onLost"),
				arguments(Kind.LOCK, "noFallback", "fallbackMethod = \"absent\" is not found",
						"with the same parameters"),
				arguments(Kind.LOCK, "fallbackOfOtherArguments", "fallbackMethod = \"number\" is not found",
						"in this class"),
				arguments(Kind.LOCK, "fallbackOfOtherResult", "fallbackMethod = \"text\" is not found",
						"with the return type Integer"),
				arguments(Kind.LOCK, "minOverMax", "its minHold, PT1M, is longer than its maxHold, PT10S",
						"Lower minHold"),
				arguments(Kind.LOCK, "shortLease", "its lease time cannot be used: too short",
						"lock.locks.a.lease-time"),
				arguments(Kind.LOCK, "forbiddenName",
						"Lock 'stock' is not allowed by lock.policy.names = [a, b, order*]",
						"add 'stock' to lock.policy.names"),
				arguments(Kind.LOCK, "longLease",
						"A lease time of PT2H is longer than lock.policy.max-lease-time = PT1H",
						"raise lock.policy.max-lease-time"),
				arguments(Kind.LOCK, "longWait", "A wait time of PT2M is longer than lock.policy.max-wait-time = PT1M",
						"raise lock.policy.max-wait-time"),
				arguments(Kind.LOCK, "overflowingLeaseTime", "leaseTime = \"99999999999999999d\" cannot be used",
						"such as \"30s\""),
				arguments(Kind.LOCK, "ownFuture", "it returns OwnFuture", "Return a CompletionStage"),
				arguments(Kind.LOCK, "isPrivate", "the method is private", "Make it public"),
				arguments(Kind.LOCK, "isStatic", "the method is static", "Make it an instance method"),
				arguments(Kind.LOCK, "afterConstruction", "Spring calls the method directly", "ApplicationReadyEvent"),
				arguments(Kind.LOCK, "isFinal", "the method is final", "Remove final from the method"),
				arguments(Kind.LEADER, "illegalRole", "role = \"my role\" cannot be used", "Write a role"),
				arguments(Kind.LEADER, "unknownPlaceholder", "Could not resolve placeholder 'absent'", "Write a role"),
				arguments(Kind.LEADER, "skipPrimitive", "onFollower = SKIP has no result", "onFollower = THROW"),
				arguments(Kind.LEADER, "future", "it returns Future", "Return a CompletionStage"),
				arguments(Kind.LEADER, "interruptPublisher", "onLeaseLost = INTERRUPT has no thread",
						"onLeaseLost = CANCEL"),
				arguments(Kind.LEADER, "contradiction", "onLoss = CANCEL contradicts onLeaseLost = CONTINUE",
						"Remove onLoss"),
				arguments(Kind.LEADER, "skippedFallback", "fallbackMethod = \"instead\" is never called",
						"onFollower = THROW"),
				arguments(Kind.LEADER, "noFallback", "fallbackMethod = \"absent\" is not found",
						"followed by a NotLeaderException"),
				arguments(Kind.LEADER, "fallbackOfOtherException", "fallbackMethod = \"refused\" is not found",
						"in this class"),
				arguments(Kind.LEADER, "runOnGrantWithParameter", "runOnGrant = true has no arguments",
						"Remove the parameters"),
				arguments(Kind.LEADER, "whenReady", "it is called while the application starts", "runOnGrant = true"),
				arguments(Kind.LEADER, "whenStarted", "no instance leads yet", "runOnGrant = true"),
				arguments(Kind.LEADER, "afterConstruction", "Spring calls the method directly", "runOnGrant = true"),
				arguments(Kind.LEADER, "isPrivate", "the method is private", "Make it public"),
				arguments(Kind.LEADER, "isStatic", "the method is static", "Make it an instance method"),
				arguments(Kind.LEADER, "isFinal", "the method is final", "Remove final from the method"));
	}

	@ParameterizedTest(name = "{0} {1}")
	@MethodSource("mistakes")
	void isFoundAndSaysWhatToDo(Kind kind, String method, String problem, String remedy) {
		assertThat(kind.inspect(kind.wrong))
			.filteredOn((mistake) -> mistake.where().startsWith(kind.wrong.getName() + "." + method + "("))
			.singleElement()
			.satisfies((mistake) -> {
				assertThat(mistake.problem()).contains(problem);
				assertThat(mistake.remedy()).contains(remedy);
			});
	}

	@ParameterizedTest
	@EnumSource
	void eachMistakeIsInTheTable(Kind kind) {
		assertThat(kind.inspect(kind.wrong)).hasSameSizeAs(mistakes().filter((row) -> row.get()[0] == kind).toList())
			.hasSameSizeAs(Arrays.stream(kind.wrong.getDeclaredMethods())
				.filter((method) -> method.isAnnotationPresent(kind.annotation))
				.toList());
	}

	@Test
	void rightUseIsNotAMistake() {
		assertThat(Kind.LOCK.inspect(LockedBeans.Right.class)).isEmpty();
		assertThat(Kind.LEADER.inspect(LeaderBeans.Right.class)).isEmpty();
		assertThat(Kind.LEADER.inspect(LeaderBeans.RightType.class)).isEmpty();
		assertThat(Kind.LEADER.inspect(LeaderBeans.PayloadListener.class)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void finalClassIsReportedAndNotProxied(Kind kind) {
		assertThat(kind.inspect(kind.finalClass)).singleElement()
			.satisfies((mistake) -> assertThat(mistake.problem()).contains("the class is final"));
		AnnotatedMethodPointcut pointcut = new AnnotatedMethodPointcut(kind.annotation, true);
		assertThat(pointcut.getClassFilter().matches(kind.finalClass)).isFalse();
	}

	@ParameterizedTest
	@EnumSource
	void methodThatIsNotOnTheInterfaceIsReportedWhereInterfacesAreProxied(Kind kind) {
		assertThat(kind.inspect(kind.hiding)).isEmpty();
		assertThat(kind.inspect(kind.hiding, false, true)).singleElement()
			.satisfies((mistake) -> assertThat(mistake.problem()).contains("none of them has the method"));
	}

	@Test
	void missingLockManagerIsReported() {
		assertThat(Kind.LOCK.inspect(LockedBeans.Task.class, true, false)).singleElement()
			.satisfies((mistake) -> assertThat(mistake.problem()).contains("there is no LockManager"));
	}

	@Test
	void missingElectionIsReported() {
		assertThat(Kind.LEADER.inspect(LeaderBeans.RightType.class, true, false)).singleElement()
			.satisfies((mistake) -> assertThat(mistake.problem()).contains("there is no LeaderElection"));
	}

	@Test
	void finalClassBehindItsInterfaceIsFine() {
		assertThat(Kind.LOCK.inspect(LockedBeans.FinalTask.class, false, true)).isEmpty();
		AnnotatedMethodPointcut pointcut = new AnnotatedMethodPointcut(DistributedLock.class, false);
		assertThat(pointcut.getClassFilter().matches(LockedBeans.FinalTask.class)).isTrue();
	}

	@Test
	void jdkProxyAsABeanIsReadThroughItsInterfaces() {
		assertThat(Kind.LOCK.inspect(LockedBeans.Task.class)).isEmpty();
	}

	@Test
	void inheritedMethodsAreRead() {
		assertThat(Kind.LOCK.inspect(LockedBeans.SubWrong.class)).extracting(InvalidAnnotation::where)
			.contains(LockedBeans.SubWrong.class.getName() + ".isPrivate()",
					LockedBeans.SubWrong.class.getName() + ".isStatic()");
	}

	@Test
	void mistakeOfAnInheritedAnnotationNamesThePlaceToChange() {
		assertThat(Kind.LOCK.inspect(LockedBeans.MisspeltImpl.class)).singleElement().satisfies((mistake) -> {
			assertThat(mistake.where()).contains("MisspeltImpl.pay(String)");
			assertThat(mistake.problem()).contains("no argument is named 'ordr'",
					"The annotation is on " + LockedBeans.Misspelt.class.getName() + ".pay(String)");
			assertThat(mistake.remedy()).contains("#order");
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { LeaderBeans.Runner.class, LeaderBeans.ReadyListener.class, LeaderBeans.Started.class })
	void callbackThatSpringCallsAtTheStartIsReported(Class<?> type) {
		assertThat(Kind.LEADER.inspect(type)).singleElement()
			.satisfies((mistake) -> assertThat(mistake.toString()).contains("no instance leads yet", "runOnGrant"));
	}

	@Test
	void methodsOfATypeAreCheckedEachForItself() {
		assertThat(Kind.LEADER.inspect(LeaderBeans.WrongType.class)).extracting(InvalidAnnotation::toString)
			.hasSize(3)
			.anyMatch((text) -> text.contains("WrongType.count()") && text.contains("onFollower = SKIP has no result"))
			.anyMatch((text) -> text.contains("WrongType.fixed()") && text.contains("the method is final"))
			.anyMatch((text) -> text.contains("WrongType.later()") && text.contains("it returns Future"));
	}

	private static LockInspection lockInspection(ProxyInterceptionCheck proxies, boolean lockManager) {
		LockDefinitionReader reader = new LockDefinitionReader(new MockEnvironment()::resolveRequiredPlaceholders,
				jobs(), () -> (name) -> LockTimes.UNSET, () -> new DeclaredNames(Set.of()));
		return new LockInspection(reader, proxies, new Manager() {

			@Override
			public boolean fencesTransactions() {
				return true;
			}

			@Override
			public boolean isUsedInCode() {
				return false;
			}

			@Override
			public boolean exists() {
				return lockManager;
			}

			@Override
			public void declare(String name, LockAccess access) {
			}

			@Override
			public void require(Duration leaseTime) {
				if (leaseTime.toMillis() < 100) {
					throw new IllegalArgumentException("too short");
				}
			}

		}, POLICY, true);
	}

	private static LeaderInspection leaderInspection(ProxyInterceptionCheck proxies, boolean election) {
		LeaderDefinitionReader reader = new LeaderDefinitionReader(new MockEnvironment()::resolveRequiredPlaceholders,
				jobs());
		return new LeaderInspection(reader, proxies, () -> election);
	}

	private static JobSupport jobs() {
		return new CoordinatedJobSupport(new JobDefinitionReader((value) -> value), () -> mock(JobCoordinator.class));
	}

	enum Kind {

		LOCK(DistributedLock.class, LockedBeans.Wrong.class, LockedBeans.FinalClass.class,
				LockedBeans.HiddenTask.class),

		LEADER(LeaderOnly.class, LeaderBeans.Wrong.class, LeaderBeans.FinalType.class, LeaderBeans.HiddenType.class);

		final Class<? extends Annotation> annotation;

		/** A class in which each annotated method has one mistake. */
		final Class<?> wrong;

		final Class<?> finalClass;

		/** A class with an annotated method that its interface lacks. */
		final Class<?> hiding;

		Kind(Class<? extends Annotation> annotation, Class<?> wrong, Class<?> finalClass, Class<?> hiding) {
			this.annotation = annotation;
			this.wrong = wrong;
			this.finalClass = finalClass;
			this.hiding = hiding;
		}

		List<InvalidAnnotation> inspect(Class<?> type) {
			return inspect(type, true, true);
		}

		List<InvalidAnnotation> inspect(Class<?> type, boolean classProxies, boolean hasStore) {
			ProxyInterceptionCheck proxies = new ProxyInterceptionCheck(classProxies);
			var inspection = (this == LOCK) ? lockInspection(proxies, hasStore) : leaderInspection(proxies, hasStore);
			List<InvalidAnnotation> found = new ArrayList<>();
			AnnotatedMethods.of(type, this.annotation)
				.forEach((method) -> inspection.inspect(type, method, found::add));
			return found;
		}

	}

}
