package io.quorumlock.spring.autoconfigure.properties;

import java.time.Duration;
import java.util.Collection;
import java.util.Objects;

import io.quorumlock.election.RoleSettings;
import io.quorumlock.spring.autoconfigure.properties.LockProperties.Leader;
import io.quorumlock.spring.autoconfigure.properties.LockProperties.Role;
import io.quorumlock.spring.method.DeclaredNames;
import org.jspecify.annotations.Nullable;

/**
 * Converts the properties of roles to settings. A property of a single role overrides the
 * one for all roles.
 */
public final class LeaderSettings {

	private static final String PREFIX = "lock.leader.";

	private final Leader leader;

	private final Duration retryInterval;

	private final Check leaseTime;

	/**
	 * Checks the properties for all roles, and for each role with properties of its own.
	 * @param leader the properties
	 * @param retryInterval the longest pause before a follower tries again, unless it is
	 * configured
	 * @param leaseTime refuses a lease time that is too short to renew
	 */
	LeaderSettings(Leader leader, Duration retryInterval, Check leaseTime) {
		this.leader = leader;
		this.retryInterval = retryInterval;
		this.leaseTime = leaseTime;
		of(PREFIX, Role.UNSET);
		leader.roles().forEach((role, own) -> of(PREFIX + "roles." + role + ".", own));
		stepDownWhenUnready();
	}

	/** The settings of a role, among all that the application has. */
	public RoleSettings role(String role, Collection<String> all) {
		DeclaredNames names = new DeclaredNames(this.leader.roles().keySet());
		all.forEach(names::add);
		String key = names.keyOf(role);
		return of(PREFIX + "roles." + key + ".", this.leader.roles().getOrDefault(key, Role.UNSET));
	}

	/**
	 * How long an instance must be unready before it steps down, zero for never.
	 * @return the duration
	 */
	public Duration stepDownWhenUnready() {
		return PropertyRange.notNegative(PREFIX + "step-down-when-unready", this.leader.stepDownWhenUnready());
	}

	private RoleSettings of(String prefix, Role own) {
		Leader all = this.leader;
		Choice choice = new Choice(prefix);
		return RoleSettings.defaults()
			.withLease(choice.optional("lease-time", own.leaseTime(), all.leaseTime(), this.leaseTime),
					choice.of("retry-interval", own.retryInterval(),
							Objects.requireNonNullElse(all.retryInterval(), this.retryInterval),
							PropertyRange::positive))
			.withDrain(choice.of("drain-timeout", own.drainTimeout(), all.drainTimeout(), PropertyRange::notNegative),
					Objects.requireNonNullElse(own.releaseOnDrainTimeout(), all.releaseOnDrainTimeout()),
					choice.of("cooldown", own.cooldown(), all.cooldown(), PropertyRange::notNegative))
			.withPreference(Objects.requireNonNullElse(own.priority(), all.priority()),
					choice.of("min-tenure", own.minTenure(), all.minTenure(), PropertyRange::notNegative),
					choice.optional("max-tenure", own.maxTenure(), all.maxTenure(), PropertyRange::positive),
					choice.of("stand-back", own.standBack(), all.standBack(), PropertyRange::notNegative))
			.withStart(Objects.requireNonNullElse(own.warmUp(), all.warmUp()),
					Objects.requireNonNullElse(own.onGrantedFailure(), all.onGrantedFailure()));
	}

	/**
	 * Refuses a value that is out of range.
	 */
	@FunctionalInterface
	interface Check {

		Duration apply(String property, Duration value);

	}

	/**
	 * Chooses the value of the role or the one for all roles, and checks it.
	 *
	 * @param prefix of the properties of the role
	 */
	private record Choice(String prefix) {

		Duration of(String name, @Nullable Duration own, Duration all, Check check) {
			return (own != null) ? check.apply(this.prefix + name, own) : check.apply(PREFIX + name, all);
		}

		@Nullable Duration optional(String name, @Nullable Duration own, @Nullable Duration all, Check check) {
			if (own != null) {
				return check.apply(this.prefix + name, own);
			}
			return (all != null) ? check.apply(PREFIX + name, all) : null;
		}

	}

}
