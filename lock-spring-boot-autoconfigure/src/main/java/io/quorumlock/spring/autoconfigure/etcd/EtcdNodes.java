package io.quorumlock.spring.autoconfigure.etcd;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.net.ssl.SSLContext;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.etcd.client.EtcdRecords;
import io.quorumlock.node.connection.UriAuthority;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.records.RecordStoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;

/** Translates the properties into the node that is an etcd cluster. */
final class EtcdNodes {

	private static final String BUNDLE = "lock.etcd.ssl.bundle";

	private static final Pattern MEMBER = Pattern
		.compile("etcd(?<tls>s?)://(?<address>(?:[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(?::\\d{1,5})?)/?");

	private static final int LARGEST_PORT = 65535;

	private EtcdNodes() {
	}

	static StoreConnector of(List<StoreTypes.Entry> entries, EtcdLockProperties properties,
			@Nullable SslBundles bundles, LockSettings settings) {
		EtcdSettings etcd = settings(entries, properties, bundles, RecordStoreConnector.timeout(settings));
		String members = etcd.members().stream().map(URI::getAuthority).collect(Collectors.joining(","));
		return new RecordStoreConnector(Map.of(EtcdStoreType.NAME, new EtcdRecords(etcd)), settings,
				". The keys begin with '" + etcd.prefix() + "' on " + members);
	}

	static EtcdSettings settings(List<StoreTypes.Entry> entries, EtcdLockProperties properties,
			@Nullable SslBundles bundles, Duration timeout) {
		if (properties.username() == null && properties.password() != null) {
			throw InvalidLockPropertyException.notSet("lock.etcd.username", "'lock.etcd.password' is set", "Set both");
		}
		if (properties.username() != null && properties.password() == null) {
			throw InvalidLockPropertyException.notSet("lock.etcd.password", "'lock.etcd.username' is set", "Set both");
		}
		String bundle = properties.ssl().bundle();
		Supplier<SSLContext> ssl = StringUtils.hasText(bundle) ? ssl(bundle, bundles) : null;
		List<URI> members = entries.stream().map((entry) -> member(entry, ssl != null)).toList();
		EtcdSettings settings = new EtcdSettings(members, EtcdSettings.DEFAULT_PREFIX, properties.username(),
				properties.password(), ssl, timeout);
		try {
			return settings.withPrefix(properties.prefix());
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidLockPropertyException("lock.etcd.prefix", properties.prefix(),
					"it must end with a slash, contain no '~', and have at most 200 characters",
					"Write a prefix such as 'quorum-lock/'");
		}
	}

	private static URI member(StoreTypes.Entry entry, boolean hasBundle) {
		Matcher member = MEMBER.matcher(entry.text());
		try {
			if (member.matches()) {
				boolean isSecure = hasBundle || !member.group("tls").isEmpty();
				URI uri = new URI((isSecure ? "https://" : "http://") + member.group("address"));
				UriAuthority address = UriAuthority.of(uri);
				if (address != null && address.port() != 0 && address.port() <= LARGEST_PORT) {
					if (isSecure && address.hasUnderscore()) {
						throw refused(entry, "Java cannot verify a certificate for a host name with an underscore",
								"Give the member another name, such as a network alias, and put that name into its "
										+ "certificate");
					}
					return uri;
				}
			}
		}
		catch (URISyntaxException ex) {
			// Reported below, without the text, which may contain a password
		}
		throw refused(entry, "it is not the address of one etcd member",
				"Write each member as 'etcd://host:port', or as 'etcds://host:port' for TLS. Put the login in "
						+ "'lock.etcd.username' and 'lock.etcd.password', and a prefix in 'lock.etcd.prefix'");
	}

	private static InvalidLockPropertyException refused(StoreTypes.Entry entry, String reason, String remedy) {
		return new InvalidLockPropertyException(entry.property(), entry.text().replaceFirst("(?s)//.*", "//******"),
				reason, remedy);
	}

	/**
	 * Returns the certificates of a bundle, so that new connections follow its reloads.
	 */
	private static Supplier<SSLContext> ssl(String name, @Nullable SslBundles bundles) {
		if (bundles == null || !bundles.getBundleNames().contains(name)) {
			throw new InvalidLockPropertyException(BUNDLE, name, "there is no SSL bundle '" + name + "'",
					"Define it under 'spring.ssl.bundle'");
		}
		if (bundles.getBundle(name).getOptions().isSpecified()) {
			throw new InvalidLockPropertyException(BUNDLE, name,
					"that bundle restricts the ciphers or protocols, which the connection to etcd cannot do",
					"Remove 'options' from the bundle, and restrict them in etcd instead");
		}
		// Without a handler, Spring Boot would warn that updates have no effect
		bundles.addBundleUpdateHandler(name, (updated) -> {
		});
		return () -> bundles.getBundle(name).createSslContext();
	}

}
