-- A part of lease-node.lua: the length of the quarantine and the node's share in the roll call, as StatusRules in Java.
--
-- The field 'roll' has the incarnation in which it was written, and then a line for each entry: id, stamp (in
-- microseconds), number of the beat, end (in milliseconds) and text.
local function status_rules()
	local noting = note_rules()
	local unsealed_millis = noting.unsealed_millis
	local guard_slack, seal_slack = 30, 1440

	local function voting_status()
		local remaining = votes() and 0 or math.ceil((status.votes - now) / 1000)
		return status.began .. ' ' .. text(now) .. ' ' .. text(remaining) .. ' ' .. text(status.guard) .. ' '
			.. (redis.call('HGET', key, 'cause') or 'restarted')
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

	-- Writes the entry of a beat, and returns the lines of all entries that count.
	local function enter(id, beat_number, life, says)
		local began, stored = match(redis.call('HGET', key, 'roll') or '', '^(%d+)(.*)$')
		local lines, stamp, later = {}, text(now), nil
		for line, other, since, latest, last in string.gmatch(began == status.began and stored or '',
			'(\n(%w+) (%d+) (%d+) (%d+) [^\n]*)') do
			if tonumber(last) > millis then
				if other ~= id then
					lines[#lines + 1] = line
				else
					-- A later beat may have overtaken this one
					stamp, later = since, tonumber(latest) >= beat_number and line
				end
			end
		end
		if later or life > 0 then
			lines[#lines + 1] = later
				or '\n' .. id .. ' ' .. stamp .. ' ' .. text(beat_number) .. ' ' .. text(millis + life) .. ' ' .. says
		end
		local entries = table.concat(lines)
		memory_refusal = put('roll', status.began .. entries) or memory_refusal
		return entries
	end

	-- Whether an instance is registered that would take a seal for a loss. While it is idle, it has no session. Instances
	-- that take part register with a leading zero (see node-sets.lua).
	local function has_member_off_the_roll(members_key)
		local members = members_key ~= '' and redis.pcall('HGETALL', members_key) or {}
		for i = 2, #members, 2 do
			if tonumber(match(members[i], '^([1-9]%d*) ') or 0) > millis then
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
		return 'V ' .. voting_status()
	end

	-- Like a renewal, and unlike a status query, a beat also works if memory is short.
	local function beat(guard, heard, id, beat_number, life, says, remembered, members_key)
		if not takes_part then
			return query_status(guard, heard)
		end
		guard, heard, beat_number, life, remembered = number(guard), number(heard), number(beat_number), number(life),
			number(remembered)
		if not match(id, '^%w+$') or string.find(says, '\n', 1, true) then
			error('WRONGVALUE', 0)
		end
		node()
		local entries = enter(id, beat_number, life, says)
		local notes = tell(guard, heard) or noting.notes_of()
		local has_strangers = notes.strangers > millis
		local wait = has_strangers and unsealed_millis or math.min(remembered, unsealed_millis)
		if millis + wait > math.max(millis, notes.sealable) + unsealed_millis / seal_slack then
			notes.sealable = millis + wait
		end
		local is_complete = status.seal ~= '' and not has_strangers
		if status.seal == '' and notes.sealable <= millis and not has_strangers then
			if has_member_off_the_roll(members_key) then
				notes.sealable = millis + unsealed_millis
			else
				status.seal = '+sealed'
				keep_status()
			end
		end
		noting.keep(notes)
		return 'R ' .. voting_status() .. (is_complete and ' 1 ' or ' 0 ') .. text(math.max(0, notes.sealable - millis))
			.. entries
	end

	-- The token floor stays where the quarantine would have ended.
	local function lift(incarnation)
		if node().seal == '+sealed' and not votes() and incarnation == status.began then
			status.seal = '+lifted'
			keep_status()
		end
		return 'V ' .. voting_status()
	end

	return { h = query_status, b = beat, f = lift }
end
