-- A part of lease-node.lua: the length of the quarantine and the protocol flag, as StatusRules in Java.
-- In a stored flag, "sealed" stands for a flag that is set, and "lifted" for a quarantine that has ended early.
local function status_rules()
	local keeper = metadata_rules()
	local unflagged_millis = keeper.unflagged_millis
	local guard_slack, flag_slack = 30, 1440

	local function cause()
		return redis.call('HGET', key, 'cause') or 'restarted'
	end

	-- When the quarantine ends for an instance with the given restart guard, as Incarnation.quarantineEndFor in Java.
	local function quarantine_end(guard)
		local began, why = tonumber(status.began), cause()
		if has_ended_early(status.flag) then
			return began
		end
		-- A former primary may grant and renew any lease until it is demoted
		local last = (guard > 0 and status.demoted > 0) and status.demoted + status.guard * 1000 or 0
		if why == 'restarted' or why == 'clock_set' or status.votes <= began then
			return math.max(status.votes, last)
		end
		return math.max(status.votes, last, began + guard * 1000)
	end

	-- Adds to the status by when a former primary is demoted, and the time before which there must be no early end.
	local function read_failover()
		local demoted, early_end_from = match(redis.call('HGET', key, 'failover') or '', '^%x+ (%d+) (%d+)$')
		-- A time that is further ahead stems from a clock that has been set back
		local counts = demoted and tonumber(demoted) <= tonumber(status.began) + 60000000
		status.demoted, status.early_end_from = counts and tonumber(demoted) or 0, counts and tonumber(early_end_from) or 0
	end

	local function voting_status(guard)
		local remaining = math.max(0, math.ceil((quarantine_end(guard) - now) / 1000))
		return status.began .. ' ' .. text(now) .. ' ' .. text(remaining) .. ' ' .. text(status.guard) .. ' ' .. cause()
	end

	local function hold(guard, metadata)
		metadata.held, metadata.shorter = millis + guard + math.floor(guard / guard_slack), 0
	end

	-- The leases of a former incarnation must have ended too, and the clock must have passed the token floor.
	local function may_fall(metadata, shorter)
		return metadata.held <= millis and math.max(tonumber(status.began) + status.guard * 1000, status.votes) <= now
			and metadata.sessions <= millis + shorter
	end

	-- Tells the node a restart guard. Returns the metadata, which the caller has to keep, or nil if the node knows no
	-- lease time.
	local function tell(guard, heard)
		read_failover()
		local told = votes() and guard or math.max(guard, heard)
		if told == 0 and status.guard == 0 and not votes() then
			status.votes = 0
			keep_status()
		elseif told > status.guard then
			if not votes() then
				-- A primary that an instance has left waits for its demotion, which may take longer than the guard
				status.votes = math.max(status.guard > 0 and status.votes or 0, tonumber(status.began) + told * 1000)
			end
			status.guard = told
			keep_status()
		end
		if status.guard == 0 then
			return nil
		end
		local metadata = keeper.metadata_of()
		if guard >= status.guard then
			if metadata.held < millis + status.guard then
				hold(status.guard, metadata)
			end
			return metadata
		end
		metadata.shorter = math.max(metadata.shorter, guard)
		if metadata.shorter > 0 and may_fall(metadata, metadata.shorter) then
			status.guard = metadata.shorter
			hold(status.guard, metadata)
			keep_status()
		end
		return metadata
	end

	-- Whether an instance is registered that would take the flag for a loss. While it is idle, it has no session. Instances
	-- that take part in a roll call register with a leading zero (see node-sets.lua), and the ids of version 0.4 end in 04.
	local function has_member_outside_roll_call(members_key)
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
		local metadata = tell(guard, heard)
		if metadata then
			keeper.keep(metadata)
		end
		return 'V ' .. voting_status(guard)
	end

	-- Keeps the node unflagged for a day after a released version has used it. The flag of version 0.4 counts as such a
	-- use, at the time when this version first found it.
	local function postpone_flag(metadata, wait, record)
		local last = millis + wait
		if is_legacy(status.flag) then
			last = math.max(last, record.called + unflagged_millis)
		end
		if last > math.max(millis, metadata.flaggable) + unflagged_millis / flag_slack then
			metadata.flaggable = last
		end
	end

	local function set_flag(metadata, members_key)
		if has_member_outside_roll_call(members_key) then
			metadata.flaggable = millis + unflagged_millis
			return
		end
		if is_legacy(status.flag) then
			metadata.strangers = 0
		end
		status.flag = has_ended_early(status.flag) and '+lifted2' or '+sealed2'
	end

	-- Like a renewal, and unlike a status query, a heartbeat also works if memory is short.
	local function heartbeat(guard, heard, id, intent, given_up, reported, members, entered, remembered, members_key)
		if not takes_part then
			return query_status(guard, heard)
		end
		guard, heard, remembered = number(guard), number(heard), number(remembered)
		local asked = { guard = guard, id = match(id, '^%w+$') or error('WRONGVALUE', 0), intent = intent,
			given_up = number(given_up), reported = number(reported), members = number(members), entered = number(entered) }
		local membership, former_flag = membership_rules(), node().flag
		local record, entry = membership.enter(id, guard)
		local metadata = tell(guard, heard) or keeper.metadata_of()
		local is_present = former_flag ~= '' and not is_legacy(former_flag)
		local has_strangers = metadata.strangers > millis and not is_legacy(former_flag)
		local has_others = has_strangers or not is_present and membership.has_legacy_entries()
		postpone_flag(metadata, has_others and unflagged_millis or math.min(remembered, unflagged_millis), record)
		-- The flag comes one entry's life early, so that version 0.4 cannot flag the node first while the entry lasts
		local function is_due()
			return metadata.flaggable - millis <= math.min(membership.held_millis(guard), unflagged_millis / 2)
		end
		local is_complete = is_present and not has_strangers
		local offer, ends_early = membership.decide(asked, record, entry, is_complete, quarantine_end(guard) <= now)
		if ends_early then
			-- The token floor stays where the quarantine would have ended
			status.flag = '+lifted2'
		elseif not is_present and is_due() and not has_others then
			set_flag(metadata, members_key)
		end
		if status.flag ~= former_flag then
			keep_status()
			redis.pcall('PUBLISH', key .. ':channel:births', 'born')
		elseif is_legacy(status.flag) then
			-- Version 0.4 takes the entry for a session of version 0.3, and so gets no good list
			metadata.strangers = math.max(metadata.strangers, entry.last)
		end
		keeper.keep(metadata)
		return string.format('R %s %s %.0f %.0f %.0f %.0f %.0f %s %.0f', voting_status(guard), offer, record.name,
			record.members, record.takers, entry.entered, math.max(0, millis - record.called), is_complete and '1' or '0',
			is_due() and 0 or metadata.flaggable - millis)
	end

	return { h = query_status, b = heartbeat }
end
