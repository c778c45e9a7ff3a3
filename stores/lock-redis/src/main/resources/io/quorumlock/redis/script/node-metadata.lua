-- A part of lease-node.lua: the metadata about the instances that use the node, as NodeMetadata in Java.
--
-- The field 'notes', whose name stands for the metadata, has these times, all in milliseconds:
--
-- held       until when an instance may still hold a lease of the longest lease time
-- shorter    the longest of the shorter lease times that the node has been told since then
-- flaggable  from when the protocol flag may be set
-- sessions   by when all sessions will have ended
-- strangers  by when all sessions outside the roll call will have ended
--
-- The last two take the place of the sessions, which only a scan of the whole hash would find. They are upper bounds:
-- a session that is closed early still counts until its end. Under the flag of version 0.4, the entries of the roll call
-- count as strangers too, which only that version heeds. A real stranger then postpones the present flag at once.
--
-- Versions 0.2 and 0.3 write no metadata, so it counts only while the longest lease time in the field 'node' has a
-- leading zero. Those versions accept the zero, but drop it whenever they write that field. They do so when they begin
-- an incarnation, raise the lease time, and open or renew a session.
local function metadata_rules()
	local unflagged_millis = 86400000

	-- Returns nil if an older version has used the node.
	local function stored(has_metadata)
		local value = has_metadata and redis.call('HGET', key, 'notes') or ''
		local held, shorter, flaggable, sessions, strangers = match(value, '^(%d+) (%d+) (%d+) (%d+) (%d+)$')
		return held and { held = tonumber(held), shorter = tonumber(shorter), flaggable = tonumber(flaggable),
			sessions = tonumber(sessions), strangers = tonumber(strangers), value = value }
	end

	local function keep(metadata)
		local value = string.format('%.0f %.0f %.0f %.0f %.0f', metadata.held, metadata.shorter, metadata.flaggable,
			metadata.sessions, metadata.strangers)
		if value ~= metadata.value then
			put('notes', value)
			metadata.value = value
		end
		if not status.has_metadata then
			status.has_metadata = true
			keep_status()
		end
	end

	local function first_metadata(had_incarnation, had_metadata)
		local former = stored(had_metadata)
		local flaggable = former and former.flaggable or 0
		if not takes_part or had_incarnation and not former then
			flaggable = millis + unflagged_millis
		end
		return { held = 0, shorter = 0, flaggable = flaggable, sessions = 0, strangers = 0 }
	end

	-- Returns the metadata, or what must be assumed if an older version has used the node. Such a version tells its restart
	-- guard before it opens or renews a session, so none of its sessions outlasts the longest lease time.
	local function metadata_of()
		local last = millis + status.guard
		return stored(status.has_metadata)
			or { held = last, shorter = 0, flaggable = millis + unflagged_millis, sessions = last, strangers = last }
	end

	local function record_session(id, last)
		local metadata = metadata_of()
		metadata.sessions = math.max(metadata.sessions, last)
		if string.sub(id, 1, 2) ~= 'm.' then
			metadata.strangers = math.max(metadata.strangers, last)
			if is_legacy(status.flag) then
				metadata.flaggable = millis + unflagged_millis
			end
		end
		keep(metadata)
	end

	return { unflagged_millis = unflagged_millis, keep = keep, first_metadata = first_metadata, metadata_of = metadata_of,
		record_session = record_session }
end
