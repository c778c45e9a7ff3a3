package io.quorumlock.verification.pools.war;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.apache.catalina.Context;
import org.apache.catalina.core.JreMemoryLeakPreventionListener;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.ThreadLocalLeakPreventionListener;
import org.apache.catalina.startup.ContextConfig;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.ContextResource;
import org.apache.tomcat.util.descriptor.web.ContextResourceLink;

/**
 * A Tomcat with a JNDI {@code DataSource}, in a JVM that has nothing else but the driver
 * on its class path. It answers each command with one line.
 */
public final class TomcatServer {

	private final Tomcat tomcat = new Tomcat();

	private final List<WeakReference<ClassLoader>> loaders = new ArrayList<>();

	private final String war;

	private final ContextResource resource = new ContextResource();

	private final boolean isGlobal;

	private TomcatServer(String directory, String url, String factory, boolean isGlobal) throws Exception {
		this.war = directory + "/shop";
		this.isGlobal = isGlobal;
		this.resource.setName("jdbc/shop");
		this.resource.setType("javax.sql.DataSource");
		this.resource.setCloseMethod("close");
		this.resource.setProperty("factory", factory);
		this.resource.setProperty("driverClassName", "org.postgresql.Driver");
		this.resource.setProperty("url", url);
		this.resource.setProperty("username", "postgres");
		this.resource.setProperty("password", "");
		this.tomcat.setBaseDir(directory);
		this.tomcat.setAddDefaultWebXmlToWebapp(false);
		this.tomcat.enableNaming();
		this.tomcat.setPort(0);
		this.tomcat.getConnector().setProperty("address", "127.0.0.1");
		// These listeners are in the server.xml that comes with Tomcat
		this.tomcat.getServer().addLifecycleListener(new JreMemoryLeakPreventionListener());
		this.tomcat.getServer().addLifecycleListener(new ThreadLocalLeakPreventionListener());
		if (isGlobal) {
			this.tomcat.getServer().getGlobalNamingResources().addResource(this.resource);
		}
		this.tomcat.getHost();
		this.tomcat.start();
	}

	public static void main(String[] args) throws Exception {
		PrintStream replies = System.out;
		System.setOut(System.err);
		TomcatServer server = new TomcatServer(args[0], args[1], args[2], Boolean.parseBoolean(args[3]));
		BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String command = commands.readLine(); command != null; command = commands.readLine()) {
			try {
				replies.println(server.run(command));
			}
			catch (Exception ex) {
				replies.println(ex);
			}
		}
		Runtime.getRuntime().halt(0);
	}

	private String run(String command) throws Exception {
		return switch (command) {
			case "deploy" -> deploy();
			case "request" -> request();
			case "undeploy" -> undeploy();
			default -> remainingLoaders();
		};
	}

	private String deploy() {
		Context context = new StandardContext();
		context.setPath("/shop");
		context.setDocBase(this.war);
		ContextConfig config = new ContextConfig();
		config.setDefaultWebXml(this.tomcat.noDefaultWebXmlPath());
		context.addLifecycleListener(config);
		if (this.isGlobal) {
			ContextResourceLink link = new ContextResourceLink();
			link.setName(this.resource.getName());
			link.setGlobal(this.resource.getName());
			link.setType(this.resource.getType());
			context.getNamingResources().addResourceLink(link);
		}
		else {
			context.getNamingResources().addResource(this.resource);
		}
		this.tomcat.getHost().addChild(context);
		this.loaders.add(new WeakReference<>(context.getLoader().getClassLoader()));
		return context.getStateName();
	}

	private String request() throws Exception {
		URI uri = URI.create("http://127.0.0.1:" + this.tomcat.getConnector().getLocalPort() + "/shop/");
		try (InputStream body = uri.toURL().openStream()) {
			return new String(body.readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	private String undeploy() {
		this.tomcat.getHost().removeChild(this.tomcat.getHost().findChild("/shop"));
		return "undeployed";
	}

	/** Returns the numbers of the deployments whose class loaders are still there. */
	private String remainingLoaders() {
		System.gc();
		List<Integer> remaining = new ArrayList<>();
		for (int i = 0; i < this.loaders.size(); i++) {
			if (this.loaders.get(i).get() != null) {
				remaining.add(i + 1);
			}
		}
		return remaining.toString();
	}

}
