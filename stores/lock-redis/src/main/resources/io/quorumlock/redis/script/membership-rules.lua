-- A part of lease-node.lua: the node's part in the roll call, as MembershipRules in Java. It has these fields:
--
-- call      the record of the membership view: incarnation, time of the first heartbeat, name, members, state, takers,
--           until when the view may be good, and when to count the entries again
-- e:<id>    an entry: incarnation, time of its creation, name of the view that it has taken or reported, and its end
-- entrants  the ids of the entries, each behind a space, because only a scan of the whole hash would find them otherwise
-- roll      the entries of version 0.4, which this version only reads
--
-- In the channel 'rolls', and in the offers 'roll' and 'good_roll', "roll" stands for the view.
--
-- Incarnations, names and the time of a creation are microseconds. All other times are milliseconds.

-- The lease of a newcomer, for which no roll call waits. It stands outside the function, as arrival-rules.lua reads it.
local short_millis = 2000

local function membership_rules()
	local view_millis, slack = 30000, 300
	local current, outdated, given_up = 'c', 'o', 'g'

	local function held_millis(duration)
		return duration + math.floor(duration / slack)
	end

	local function prolonged(last, duration)
		return last < millis + duration and millis + held_millis(duration) or last
	end

	local function read_record()
		local value = redis.call('HGET', key, 'call') or ''
		local began, called, name, members, state, takers, good, recount = match(value,
			'^(%d+) (%d+) (%d+) (%d+) ([cog]) (%d+) (%d+) (%d+)$')
		return began == status.began and { called = tonumber(called), name = tonumber(name), members = tonumber(members),
			state = state, takers = tonumber(takers), good = tonumber(good), recount = tonumber(recount), value = value }
	end

	local function keep_record(record)
		local value = string.format('%s %.0f %.0f %.0f %s %.0f %.0f %.0f', status.began, record.called, record.name,
			record.members, record.state, record.takers, record.good, record.recount)
		if value ~= record.value then
			put('call', value)
		end
	end

	local function replace(record, name, members, state, recount)
		record.name, record.members, record.state = name, members, state
		record.takers, record.good, record.recount = 0, 0, recount
	end

	local function outdate(record)
		record.state = record.state == current and outdated or record.state
	end

	-- Returns nil unless the entry counts.
	local function read_entry(id)
		local began, entered, view, last = match(redis.call('HGET', key, 'e:' .. id) or '', '^(%d+) (%d+) (%d+) (%d+)$')
		return began == status.began and tonumber(last) > millis
			and { entered = tonumber(entered), view = tonumber(view), last = tonumber(last) } or nil
	end

	local function keep_entry(id, entry)
		return put('e:' .. id, string.format('%s %.0f %.0f %.0f', status.began, entry.entered, entry.view, entry.last))
	end

	-- Removes the entries that no longer count, and counts the others.
	local function count_members()
		local stored = redis.call('HGET', key, 'entrants') or ''
		local ids, present = {}, { entries = 0, first_expiry = math.huge, since = math.huge }
		for id in string.gmatch(stored, '%w+') do
			local entry = read_entry(id)
			if entry then
				ids[#ids + 1] = ' ' .. id
				present.first_expiry = math.min(present.first_expiry, entry.last)
				present.since = math.min(present.since, entry.view ~= 0 and 0 or entry.entered)
			else
				redis.call('HDEL', key, 'e:' .. id)
			end
		end
		present.entries = #ids
		if table.concat(ids) ~= stored then
			put('entrants', table.concat(ids))
		end
		return present
	end

	-- An entry of version 0.4 is a line: id, stamp, number of the heartbeat, end, and a text whose sixth field may be 'left'.
	local function has_legacy_entries()
		local began, lines = match(redis.call('HGET', key, 'roll') or '', '^(%d+)(.*)$')
		for last, says in string.gmatch(began == status.began and lines or '', '\n%w+ %d+ %d+ (%d+) ([^\n]*)') do
			if tonumber(last) > millis and not match(says, '^1 %S+ %S+ %S+ %S+ left ') then
				return true
			end
		end
		return false
	end

	local function announce(record, name, state)
		local is_current = record.state == current
		if is_current and record.name ~= name or not is_current and state == current then
			redis.pcall('PUBLISH', key .. ':channel:rolls', text(record.name) .. (is_current and ' current' or ' outdated'))
		end
	end

	-- Returns the record and the entry of a heartbeat, and creates those that are missing.
	local function enter(id, guard)
		local record = read_record()
		local entry = record and read_entry(id)
		local is_new = not entry
		entry = entry or { entered = now, view = 0, last = millis + held_millis(guard) }
		-- The first write of a heartbeat, which finds out whether memory is short
		memory_refusal = keep_entry(id, entry) or memory_refusal
		if not record then
			count_members()
			record = { called = millis, name = 0, members = 0, state = given_up, takers = 0, good = 0, recount = 0 }
		end
		if is_new then
			local ids, state = redis.call('HGET', key, 'entrants') or '', record.state
			if not string.find(ids .. ' ', ' ' .. id .. ' ', 1, true) then
				put('entrants', ids .. ' ' .. id)
			end
			outdate(record)
			announce(record, record.name, state)
		end
		return record, entry
	end

	local function take(record, entry, guard, is_good)
		record.takers = record.takers + (entry.view ~= record.name and 1 or 0)
		record.good = is_good and prolonged(record.good, math.min(guard, view_millis)) or record.good
		entry.view = record.name
	end

	local function is_back(record)
		return record.takers > 0 and record.takers >= record.members
	end

	-- Counts a report. Of several views, only the newest can still be complete.
	local function report(record, entry, heartbeat)
		if heartbeat.reported > record.name and not is_back(record) then
			replace(record, heartbeat.reported, heartbeat.members, outdated, 0)
		end
		if record.name == heartbeat.reported and record.members == heartbeat.members and entry.view ~= record.name then
			take(record, entry, heartbeat.guard, true)
		end
	end

	local function is_void(record)
		return record.state == given_up or record.takers < record.members or record.good <= millis
	end

	-- Whether an instance of version 0.4 may have a good list without the instances of this version.
	local function awaits_lists(present)
		return is_legacy(status.flag) and has_legacy_entries() and millis - math.floor(present.since / 1000) < view_millis
	end

	-- Notices expired entries, and replaces a view that is void.
	local function keep_up_to_date(record)
		local present
		if record.state == current and record.recount <= millis then
			present = count_members()
			if present.entries == record.members then
				record.recount = present.first_expiry
			else
				outdate(record)
			end
		end
		if record.state ~= current and is_void(record) then
			present = present or count_members()
			if not awaits_lists(present) then
				replace(record, math.max(now, record.name + 1), present.entries, current, present.first_expiry)
			end
		end
	end

	local function offer_of(record, entry, guard, is_complete)
		if record.state ~= current then
			return entry.view ~= 0 and entry.view == record.name and 'give_up' or 'wait'
		end
		local is_good = is_complete and record.members > 1
		take(record, entry, guard, is_good)
		return is_good and 'good_roll' or 'roll'
	end

	-- Decides and stores the heartbeat of an instance that has entered. Returns the offer, and whether the quarantine ends.
	local function decide(heartbeat, record, entry, is_complete, votes_for_instance)
		local name, state, is_voting, stays = record.name, record.state, votes(), heartbeat.intent == 'stays'
		if not is_voting and heartbeat.reported ~= 0 and heartbeat.entered == entry.entered then
			report(record, entry, heartbeat)
		end
		if heartbeat.given_up == record.name or not stays and entry.view == record.name then
			record.state = given_up
		end
		local ends_early = not is_voting and is_complete and is_back(record) and millis - record.called >= short_millis
			and status.early_end_from <= now
		local offer = 'none'
		if not stays then
			outdate(record)
		elseif votes_for_instance or ends_early then
			keep_up_to_date(record)
			offer = offer_of(record, entry, heartbeat.guard, is_complete)
		end
		if heartbeat.intent ~= 'leaves' then
			entry.last = prolonged(entry.last, heartbeat.guard)
			keep_entry(heartbeat.id, entry)
		elseif is_voting or ends_early or entry.view ~= 0 then
			redis.call('HDEL', key, 'e:' .. heartbeat.id)
		else
			entry.last = millis + short_millis
			keep_entry(heartbeat.id, entry)
		end
		keep_record(record)
		announce(record, name, state)
		return offer, ends_early
	end

	return { enter = enter, decide = decide, has_legacy_entries = has_legacy_entries, held_millis = held_millis }
end
