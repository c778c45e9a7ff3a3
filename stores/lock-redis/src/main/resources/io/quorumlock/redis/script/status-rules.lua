-- A part of lease-node.lua: the length of the quarantine and the seal, as StatusRules in Java.
local function status_rules()
	local noting = note_rules()
	local unsealed_millis = noting.unsealed_millis
	local guard_slack, seal_slack = 30, 1440

	local function cause()
		return redis.call('HGET', key, 'cause') or 'restarted'
	end

	-- When the quarantine ends for an instance with the given restart guard, as Incarnation.quarantineEndFor in Java.
	local function quarantine_end(guard)
		local began, why = tonumber(status.began), cause()
		if is_lifted(status.seal) then
			return began
		end
		-- A former primary may grant and renew any lease until it is demoted
		local last = (guard > 0 and status.demoted > 0) and status.demoted + status.guard * 1000 or 0
		if why == 'restarted' or why == 'clock_set' or status.votes <= began then
			return math.max(status.votes, last)
		end
		return math.max(status.votes, last, began + guard * 1000)
	end

	-- Adds to the status by when a former primary is demoted, and the time before which there must be no lift.
	local function read_failover()
		local demoted, lift_from = match(redis.call('HGET', key, 'failover') or '', '^%x+ (%d+) (%d+)$')
		-- A time that is further ahead stems from a clock that has been set back
		local counts = demoted and tonumber(demoted) <= tonumber(status.began) + 60000000
		status.demoted, status.lift_from = counts and tonumber(demoted) or 0, counts and tonumber(lift_from) or 0
	end

	local function voting_status(guard)
		local remaining = math.max(0, math.ceil((quarantine_end(guard) - now) / 1000))
		return status.began .. ' ' .. text(now) .. ' ' .. text(remaining) .. ' ' .. text(status.guard) .. ' ' .. cause()
	end

	local function hold(guard, notes)
		notes.held, notes.shorter = millis + guard + math.floor(guard / guard_slack), 0
	end

	-- The leases of a former incarnation must have ended too, and the clock must have passed the token floor.
	local function may_fall(notes, shorter)
		return notes.held <= millis and math.max(tonumber(status.began) + status.guard * 1000, status.votes) <= now
			and notes.sessions <= millis + shorter
	end

	-- Tells the node a restart guard. Returns the notes, which the caller has to keep, or nil if the node knows no lease
	-- time.
	local function tell(guard, heard)
		read_failover()
		local told = votes() and guard or math.max(guard, heard)
		if told == 0 and status.guard == 0 and not votes() then
			status.votes = 0
			keep_status()
		elseif told > status.guard then
			if not votes() then
				status.votes = tonumber(status.began) + told * 1000
			end
			status.guard = told
			keep_status()
		end
		if status.guard == 0 then
			return nil
		end
		local notes = noting.notes_of()
		if guard >= status.guard then
			if notes.held < millis + status.guard then
				hold(status.guard, notes)
			end
			return notes
		end
		notes.shorter = math.max(notes.shorter, guard)
		if notes.shorter > 0 and may_fall(notes, notes.shorter) then
			status.guard = notes.shorter
			hold(status.guard, notes)
			keep_status()
		end
		return notes
	end

	-- Whether an instance is registered that would take the seal for a loss. While it is idle, it has no session. Instances
	-- that take part in a roll call register with a leading zero (see node-sets.lua), and the ids of version 0.4 end in 04.
	local function has_member_off_the_roll(members_key)
		local members = members_key ~= '' and redis.pcall('HGETALL', members_key) or {}
		for i = 2, #members, 2 do
			local zero, last = match(members[i], '^(0?)(%d+) ')
			if last and tonumber(last) > millis and (zero == '' or match(members[i - 1], '04$')) then
				return true
			end
		end
		return false
	end

	local function query_status(guard, heard)
		guard, heard = number(guard), number(heard)
		node()
		if memory_refusal then
			error(memory_refusal, 0)
		end
		-- Changes nothing, as there is a status, but fails if the server refuses writes.
		redis.call('HSETNX', key, 'node', '')
		local notes = tell(guard, heard)
		if notes then
			noting.keep(notes)
		end
		return 'V ' .. voting_status(guard)
	end

	-- Keeps the node unsealed for a day after a released version has used it. The seal of version 0.4 counts as such a use,
	-- at the time when this version first found it.
	local function postpone_seal(notes, wait, record)
		local last = millis + wait
		if is_former(status.seal) then
			last = math.max(last, record.called + unsealed_millis)
		end
		if last > math.max(millis, notes.sealable) + unsealed_millis / seal_slack then
			notes.sealable = last
		end
	end

	local function seal(notes, members_key)
		if has_member_off_the_roll(members_key) then
			notes.sealable = millis + unsealed_millis
			return
		end
		if is_former(status.seal) then
			notes.strangers = 0
		end
		status.seal = is_lifted(status.seal) and '+lifted2' or '+sealed2'
	end

	-- Like a renewal, and unlike a status query, a beat also works if memory is short.
	local function beat(guard, heard, id, intent, given_up, reported, members, entered, remembered, members_key)
		if not takes_part then
			return query_status(guard, heard)
		end
		guard, heard, remembered = number(guard), number(heard), number(remembered)
		local asked = { guard = guard, id = match(id, '^%w+$') or error('WRONGVALUE', 0), intent = intent,
			given_up = number(given_up), reported = number(reported), members = number(members), entered = number(entered) }
		local roll, former_seal = roll_rules(), node().seal
		local record, entry = roll.enter(id, guard)
		local notes = tell(guard, heard) or noting.notes_of()
		local is_present = former_seal ~= '' and not is_former(former_seal)
		local has_strangers = notes.strangers > millis and not is_former(former_seal)
		local has_others = has_strangers or not is_present and roll.has_former_entries()
		postpone_seal(notes, has_others and unsealed_millis or math.min(remembered, unsealed_millis), record)
		-- The seal comes one entry's life early, so that version 0.4 cannot seal the node first while the entry lasts
		local function is_due()
			return notes.sealable - millis <= math.min(roll.held_millis(guard), unsealed_millis / 2)
		end
		local is_complete = is_present and not has_strangers
		local offer, lifts = roll.decide(asked, record, entry, is_complete, quarantine_end(guard) <= now)
		if lifts then
			-- The token floor stays where the quarantine would have ended
			status.seal = '+lifted2'
		elseif not is_present and is_due() and not has_others then
			seal(notes, members_key)
		end
		if status.seal ~= former_seal then
			keep_status()
			redis.pcall('PUBLISH', key .. ':channel:births', 'born')
		elseif is_former(status.seal) then
			-- Version 0.4 takes the entry for a session of version 0.3, and so gets no good list
			notes.strangers = math.max(notes.strangers, entry.last)
		end
		noting.keep(notes)
		return string.format('R %s %s %.0f %.0f %.0f %.0f %.0f %s %.0f', voting_status(guard), offer, record.name,
			record.members, record.takers, entry.entered, math.max(0, millis - record.called), is_complete and '1' or '0',
			is_due() and 0 or notes.sealable - millis)
	end

	return { h = query_status, b = beat }
end
