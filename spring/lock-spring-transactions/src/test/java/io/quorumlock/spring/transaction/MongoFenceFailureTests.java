package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Updates;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.mongodb.store.MongoFence;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.bson.BsonString;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoDatabaseUtils;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Records the commands of the MongoDB fence on each of its paths, and lets the server
 * fail each command in turn.
 */
@Installed("mongod")
@Tag("slow")
class MongoFenceFailureTests {

	/** Stands for an error that is thrown in the client. */
	private static final String ERROR = "error";

	/** An unknown error, a missing right, a write conflict, and others. */
	private static final List<String> FAULTS = List.of("errorCode: 8", "errorCode: 13", "errorCode: 112",
			"closeConnection: true", "writeConcernError: {code: 64, errmsg: 'on purpose'}", ERROR);

	private final List<String> commands = new ArrayList<>();

	private MongoServer server;

	private MongoDatabaseFactory factory;

	private MongoTransactionFence fence;

	private int failing = -1;

	private String fault = "no fault";

	private long token;

	@Test
	void failedCommandLeavesNothingBehind() {
		try (MongoReplicaSet set = MongoReplicaSet.start(1, "--setParameter=enableTestCommands=1")) {
			this.server = set.primary();
			try (MongoClient client = connect()) {
				this.factory = new SimpleMongoClientDatabaseFactory(client, "shop");
				this.factory.getMongoDatabase().createCollection("bookings");
				for (Start start : Start.values()) {
					for (Use use : Use.values()) {
						failEachCommand(start, use);
					}
				}
			}
		}
	}

	private MongoClient connect() {
		CommandListener listener = new CommandListener() {

			@Override
			public void commandStarted(CommandStartedEvent event) {
				if (new BsonString(MongoFence.COLLECTION).equals(event.getCommand().get(event.getCommandName()))) {
					beforeCommand(event.getCommandName());
				}
			}

		};
		return MongoClients.create(MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString("mongodb://" + this.server.address()))
			.applyToServerSettings((settings) -> settings.minHeartbeatFrequency(10, TimeUnit.MILLISECONDS))
			.addCommandListener(listener)
			.build());
	}

	private void beforeCommand(String name) {
		this.commands.add(name);
		if (this.commands.size() - 1 == this.failing) {
			if (this.fault.equals(ERROR)) {
				throw new NoSuchMethodError("on purpose");
			}
			this.server.admin("{configureFailPoint: 'failCommand', mode: {times: 1}, data: {failCommands: ['%s'], %s}}"
				.formatted(name, this.fault));
		}
	}

	private void failEachCommand(Start start, Use use) {
		assertThat(play(start, use, -1, false)).as("commit of %s, %s", start, use)
			.isEqualTo(start != Start.FORMER_HOLDER);
		int count = this.commands.size();
		assertThat(count).isPositive();
		for (int command = 0; command < count; command++) {
			for (String each : FAULTS) {
				this.fault = each;
				play(start, use, command, true);
				boolean committed = play(start, use, command, false);
				// The driver or the fence may get over the other faults
				if (each.equals(FAULTS.get(0)) || each.equals(ERROR) || start == Start.FORMER_HOLDER) {
					assertThat(committed).as("commit of %s, %s after %s", start, use, each).isFalse();
				}
			}
		}
	}

	/** Takes a path once, and returns whether the transaction was committed. */
	private boolean play(Start start, Use use, int command, boolean methodThrows) {
		arrange(start, use);
		this.commands.clear();
		this.failing = command;
		Document booking = new Document("_id", this.token);
		Throwable thrown = catchThrowable(() -> use(use, () -> {
			MongoDatabaseUtils.getDatabase(this.factory).getCollection("bookings").insertOne(booking);
			if (methodThrows) {
				throw new ArithmeticException("halfway");
			}
		}));
		this.failing = -1;
		String story = "%s, %s, %s in command %d of %s, caller got %s".formatted(start, use, this.fault, command,
				this.commands, thrown);
		assertThat(this.commands).as(story).hasSizeGreaterThan(command);
		assertThat(TransactionSynchronizationManager.getResourceMap()).as(story).isEmpty();
		assertThat(observed("bookings").countDocuments(booking)).as(story).isEqualTo((thrown != null) ? 0 : 1);
		assertThat(
				this.server.admin("{serverStatus: 1, metrics: 0, wiredTiger: 0}").get("transactions", Document.class))
			.as(story)
			.containsEntry("currentOpen", 0L);
		return thrown == null;
	}

	private void arrange(Start start, Use use) {
		this.token += 10;
		this.fence = new MongoTransactionFence(Ticker.system(), (lock) -> List.of(lock.name()), (task) -> () -> {
		}, true, null);
		if (start == Start.COLLECTION_MISSING) {
			observed(MongoFence.COLLECTION).drop();
			return;
		}
		use(use, () -> {
		});
		if (start == Start.NEXT_HOLDER) {
			this.token++;
		}
		else if (start == Start.FORMER_HOLDER) {
			observed(MongoFence.COLLECTION).updateMany(new Document(), Updates.set("token", this.token + 1));
		}
	}

	private MongoCollection<Document> observed(String name) {
		return this.server.client().getDatabase("shop").getCollection(name);
	}

	private void use(Use use, Runnable method) {
		MongoTransactionManager manager = new MongoTransactionManager(this.factory);
		manager.addListener(new TransactionExecutionListener() {

			@Override
			public void afterBegin(TransactionExecution transaction, Throwable beginFailure) {
				CommitRefusal refusal = MongoFenceFailureTests.this.fence.begin(manager.getResourceFactory(),
						transaction);
				if (refusal != null) {
					refusal.abort(manager, this, (DefaultTransactionStatus) transaction);
				}
			}

		});
		TransactionTemplate transactions = new TransactionTemplate(manager);
		Lease lease = new FakeLease((use == Use.LEADER) ? LockName.ofRole("accountant") : LockName.of("account"),
				this.token, null, (released) -> {
				});
		if (use == Use.LOCK_INSIDE) {
			transactions.executeWithoutResult((status) -> {
				try {
					this.fence.join(lease);
				}
				catch (NoSuchMethodError ex) {
					// The commit must fail even if the application goes on
				}
				method.run();
			});
			return;
		}
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease));
		try (scope) {
			transactions.executeWithoutResult((status) -> method.run());
		}
	}

	/** What the fence finds. A holder is named in relation to the stored token. */
	private enum Start {

		COLLECTION_MISSING, SAME_HOLDER, NEXT_HOLDER, FORMER_HOLDER

	}

	private enum Use {

		LOCK_BEFORE, LOCK_INSIDE, LEADER

	}

}
