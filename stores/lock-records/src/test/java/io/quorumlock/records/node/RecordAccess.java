package io.quorumlock.records.node;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;

/** Lets the simulation read records, and take back what a voter has done. */
public final class RecordAccess {

	private RecordAccess() {
	}

	public static Map.Entry<String, NameRecord> name(String key, String text) {
		StoredName stored = StoredName.of(key, text);
		return Map.entry(stored.name(), stored.record());
	}

	/** Returns a session that expires as early as any instance may think it does. */
	public static SessionRecord session(String text, Clock now) {
		StoredSession stored = StoredSession.of(text);
		SessionRecord record = stored.record();
		long expiresAt = stored.clock().equals(now.name()) ? record.expiresAt() : now.micros() / 1000 + stored.millis();
		return new SessionRecord(record.holder(), record.replyChannel(), record.incarnation(), record.connection(),
				expiresAt);
	}

	/** Returns the incarnation of a marker under which instances grant locks, if any. */
	public static Optional<Incarnation> voting(Reading reading) {
		return Optional.ofNullable(reading.records().get(RecordStore.MARKER))
			.map((stored) -> StoredMarker.of(stored.text()))
			.filter((marker) -> marker.isOpen() && marker.origin().equals(reading.origin()))
			.map(StoredMarker::incarnation);
	}

	public static long startOf(Stored marker) {
		return StoredMarker.of(marker.text()).incarnation().startedAt();
	}

	public static String markerOfNewStore(long nowMicros, String origin) {
		return new StoredMarker(new Incarnation(nowMicros, 0, 0, QuarantineCause.NEW), new NodeMetadata(0, 0, 0),
				origin, "first", true)
			.text();
	}

	/** Returns a task that puts a voter back into its present state. */
	public static Runnable snapshot(RecordVoter voter) {
		List<Runnable> steps = new ArrayList<>();
		save(voter, steps, new HashSet<>());
		return () -> steps.forEach(Runnable::run);
	}

	@SuppressWarnings("unchecked")
	private static void save(Object object, List<Runnable> steps, Set<Object> saved) {
		if (object instanceof Map<?, ?> map) {
			Map<Object, Object> copy = new LinkedHashMap<>(map);
			steps.add(map::clear);
			steps.add(() -> ((Map<Object, Object>) map).putAll(copy));
		}
		else if (object instanceof List<?> list) {
			List<Object> copy = new ArrayList<>(list);
			steps.add(list::clear);
			steps.add(() -> ((List<Object>) list).addAll(copy));
		}
		else if (object != null && object.getClass().getPackage() == RecordVoter.class.getPackage()
				&& !object.getClass().isHidden() && saved.add(object)) {
			for (Field field : object.getClass().getDeclaredFields()) {
				if (!Modifier.isStatic(field.getModifiers())) {
					saveField(object, field, steps, saved);
				}
			}
		}
	}

	private static void saveField(Object object, Field field, List<Runnable> steps, Set<Object> saved) {
		field.setAccessible(true);
		Object value = reflect(() -> field.get(object));
		if (Modifier.isFinal(field.getModifiers())) {
			save(value, steps, saved);
		}
		else {
			steps.add(() -> reflect(() -> {
				field.set(object, value);
				return null;
			}));
		}
	}

	private static Object reflect(Callable<Object> access) {
		try {
			return access.call();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
