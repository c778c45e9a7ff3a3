package io.quorumlock.spring.autoconfigure.redis;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.node.connection.UriAuthority;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.ClassUtils;

/**
 * Parses an entry of {@code lock.nodes}, which has the form
 * {@code redis[s]://[[user:]password@]host[:port][/database][?ssl-bundle=name]}. Error
 * messages show only those parts of the entry that cannot be a credential.
 */
final class NodeUri {

	private static final String EXAMPLE = "Write it as 'redis://[[user:]password@]host[:port][/database]', or with "
			+ "'rediss' for TLS, and '?ssl-bundle=name' for a bundle of its own; percent-encode special characters in "
			+ "the password";

	private static final Pattern DATABASE = Pattern.compile("/[0-9]{1,9}");

	/**
	 * Matches the part of a well-formed URI after its scheme. Of any other URI, only the
	 * scheme is shown. If the host is missing or a special character in the password is
	 * not encoded, part of the password may stand where the host, port, path or
	 * parameters belong.
	 */
	private static final Pattern READABLE = Pattern
		.compile("(?<credentials>[^/?#]*@)?(?<place>(?:[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]|"
				+ "[A-Za-z0-9._-]+(?=:))(?::(?<port>[0-9]{1,5}))?(?:/[0-9]{0,9})?(?:\\?ssl-bundle=[^?#&;=%@]+)?)");

	private static final Pattern SCHEME = Pattern.compile("[A-Za-z-]{1,20}://");

	private static final Pattern BUNDLE = Pattern.compile("ssl-bundle=([^?#&;=%@]+)");

	private static final Pattern SURELY_A_HOST = Pattern.compile("localhost|(redis|valkey)(-?\\d)?|\\d+(\\.\\d+){3}");

	/** Matches what users write if they mean a database: a word for it, or its URL. */
	private static final Pattern RELATIONAL = Pattern
		.compile("(?is)(jdbc|r2dbc|postgres(ql)?|pg|mysql|mariadb|h2|sql|db|data-?(base|source))(:.*)?");

	private static final int LARGEST_PORT = 65535;

	private static final String MASK = "******";

	private final String property;

	private final String text;

	private final NodeDefaults defaults;

	private NodeUri(String property, String text, NodeDefaults defaults) {
		this.property = property;
		this.text = text.strip();
		this.defaults = defaults;
	}

	static Node parse(String property, String text, NodeDefaults defaults) {
		return new NodeUri(property, text, defaults).parse();
	}

	/**
	 * Refuses and shows a word that cannot be a piece of a password. An empty entry and
	 * the usual name of a host are left to {@link #parse}, which has better advice.
	 */
	static void refuseWord(String property, String word) {
		if (!word.isEmpty() && !SURELY_A_HOST.matcher(word).matches()) {
			throw new InvalidLockPropertyException(property, word, "it names no known store", adviceOnEntries());
		}
	}

	/** Masks everything in a value that could be a credential. */
	static String mask(String text) {
		Matcher scheme = SCHEME.matcher(text.strip());
		String start = scheme.lookingAt() ? scheme.group() : "";
		String remainder = text.strip().substring(start.length());
		if (remainder.isEmpty() || SURELY_A_HOST.matcher(remainder).matches()) {
			return start + remainder;
		}
		Matcher rest = READABLE.matcher(remainder);
		if (!rest.matches() || !isShown(start, rest.group("port"))) {
			return start + MASK;
		}
		return start + ((rest.group("credentials") != null) ? MASK + "@" : "") + rest.group("place");
	}

	// A single word is hidden, because it may be the rest of a password that was split at
	// a comma.
	private static boolean isShown(String scheme, @Nullable String port) {
		return (port != null) ? Integer.parseInt(port) <= LARGEST_PORT : !scheme.isEmpty();
	}

	private Node parse() {
		if (this.text.isEmpty()) {
			throw refused("the list has an empty entry", "Remove the comma, or give its placeholder a value");
		}
		if (RELATIONAL.matcher(this.text).matches()) {
			throw refused("it names no known store", adviceOnEntries());
		}
		if (this.text.matches("[\\w.-]+(:\\d+)?")) {
			throw refused("the scheme must be 'redis' or 'rediss'", mask(this.text).equals(MASK)
					? "Write 'redis://' before a host, or 'datasource' for the database. The value is hidden, as it "
							+ "might be the rest of a password: write a comma there as %2C"
					: "Write 'redis://" + this.text + "'");
		}
		URI uri = uri();
		if (!"redis".equals(uri.getScheme()) && !"rediss".equals(uri.getScheme())) {
			throw refused("the scheme must be 'redis' or 'rediss'", EXAMPLE + ". These entries are known: "
					+ StoreTypes.load(ClassUtils.getDefaultClassLoader()).examples());
		}
		UriAuthority authority = UriAuthority.of(uri);
		if (authority == null) {
			throw refused("it has no valid host", EXAMPLE);
		}
		if (uri.getFragment() != null) {
			throw refused("it must not have a fragment", EXAMPLE);
		}
		int port = (authority.port() >= 0) ? authority.port() : Node.DEFAULT_PORT;
		if (port == 0 || port > LARGEST_PORT) {
			throw refused("the port must be between 1 and 65535", EXAMPLE);
		}
		String[] credentials = credentials(authority.rawUserInfo());
		return new Node(authority.host(), port, database(uri.getPath()), credentials[0], credentials[1],
				sslBundle(uri));
	}

	private static String adviceOnEntries() {
		return StoreTypes.load(ClassUtils.getDefaultClassLoader()).adviceOnEntries()
				+ ". For a Redis server, write 'redis://' before its host";
	}

	// A bundle enables TLS whatever the scheme, as elsewhere in Spring Boot
	private @Nullable SslBundle sslBundle(URI uri) {
		String query = uri.getQuery();
		if (query != null) {
			Matcher bundle = BUNDLE.matcher(query);
			if (!bundle.matches()) {
				throw refused("its only parameter may be 'ssl-bundle'", EXAMPLE);
			}
			return this.defaults.sslBundle(bundle.group(1), this.property, mask(this.text));
		}
		SslBundle common = this.defaults.sslBundle();
		if (common == null && "rediss".equals(uri.getScheme())) {
			return SslBundle.systemDefault();
		}
		return common;
	}

	private URI uri() {
		try {
			return new URI(this.text);
		}
		catch (URISyntaxException ex) {
			// The cause is left out, because its message contains the URI with the
			// password.
			throw refused("it is not a URI", EXAMPLE);
		}
	}

	private int database(@Nullable String path) {
		if (path == null || path.isEmpty() || path.equals("/")) {
			return 0;
		}
		if (!DATABASE.matcher(path).matches()) {
			throw refused("the path must be the number of a database", EXAMPLE);
		}
		return Integer.parseInt(path.substring(1));
	}

	private @Nullable String[] credentials(@Nullable String userInfo) {
		if (userInfo == null || userInfo.isEmpty()) {
			RedisLockProperties common = this.defaults.properties();
			return new @Nullable String[] { common.username(), common.password() };
		}
		int colon = userInfo.indexOf(':');
		String user = (colon > 0) ? decode(userInfo.substring(0, colon)) : null;
		return new @Nullable String[] { user, decode(userInfo.substring(colon + 1)) };
	}

	private static String decode(String part) {
		return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
	}

	private InvalidLockPropertyException refused(String reason, String remedy) {
		return new InvalidLockPropertyException(this.property, mask(this.text), reason, remedy);
	}

}
