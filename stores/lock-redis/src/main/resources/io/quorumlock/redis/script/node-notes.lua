-- A part of lease-node.lua: what the node notes about the instances that use it, as NodeMetadata in Java.
--
-- The field 'notes' has these times, all in milliseconds:
--
-- held       until when an instance may still hold a lease of the longest lease time
-- shorter    the longest of the shorter lease times that the node has been told since then
-- sealable   from when the node may be sealed
-- sessions   by when all sessions will have ended
-- strangers  by when all sessions that are not on the roll will have ended
--
-- The last two stand in for the sessions, which only a scan of the whole hash would find. They are upper bounds: a
-- session that is closed early still counts until its end. Under the seal of version 0.4, the entries of the roll call
-- count as strangers too, which only that version heeds. A real stranger then postpones the present seal at once.
--
-- Versions 0.2 and 0.3 write no notes, so the notes count only while the longest lease time in the field 'node' has a
-- leading zero. Those versions accept the zero, but drop it whenever they write that field. They do so when they begin
-- an incarnation, raise the lease time, and open or renew a session.
local function note_rules()
	local unsealed_millis = 86400000

	-- Returns nil if an older version has used the node.
	local function stored(is_noted)
		local value = is_noted and redis.call('HGET', key, 'notes') or ''
		local held, shorter, sealable, sessions, strangers = match(value, '^(%d+) (%d+) (%d+) (%d+) (%d+)$')
		return held and { held = tonumber(held), shorter = tonumber(shorter), sealable = tonumber(sealable),
			sessions = tonumber(sessions), strangers = tonumber(strangers), value = value }
	end

	local function keep(notes)
		local value = string.format('%.0f %.0f %.0f %.0f %.0f', notes.held, notes.shorter, notes.sealable, notes.sessions,
			notes.strangers)
		if value ~= notes.value then
			put('notes', value)
			notes.value = value
		end
		if not status.is_noted then
			status.is_noted = true
			keep_status()
		end
	end

	local function first_notes(had_incarnation, was_noted)
		local former = stored(was_noted)
		local sealable = former and former.sealable or 0
		if not takes_part or had_incarnation and not former then
			sealable = millis + unsealed_millis
		end
		return { held = 0, shorter = 0, sealable = sealable, sessions = 0, strangers = 0 }
	end

	-- Returns the notes, or what must be assumed if an older version has used the node. Such a version tells its restart
	-- guard before it opens or renews a session, so none of its sessions outlasts the longest lease time.
	local function notes_of()
		local last = millis + status.guard
		return stored(status.is_noted)
			or { held = last, shorter = 0, sealable = millis + unsealed_millis, sessions = last, strangers = last }
	end

	local function note_session(id, last)
		local notes = notes_of()
		notes.sessions = math.max(notes.sessions, last)
		if string.sub(id, 1, 2) ~= 'm.' then
			notes.strangers = math.max(notes.strangers, last)
			if is_former(status.seal) then
				notes.sealable = millis + unsealed_millis
			end
		end
		keep(notes)
	end

	return { unsealed_millis = unsealed_millis, keep = keep, first_notes = first_notes, notes_of = notes_of,
		note_session = note_session }
end
