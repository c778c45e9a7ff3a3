-- A part of lease-node.lua: the operations of NodeRules in Java that most batches do not need. They close a session,
-- restore a grant, list owners, yield a name, save and read values, and announce. A saved value has a field:
--
-- t:<key>/<name>  token and revision of a value that a holder has saved with the name, its end (in milliseconds), the
--                 value. The t stands for "text", which is the stored word for a saved value
local function rare_operations()
	local function close(id)
		redis.call('HDEL', key, 's:' .. id)
		sessions[id] = false
		return 'O'
	end

	local function regrant(id, lease, name, token, fence, mode)
		number(token)
		number(fence)
		if not asking(id) then
			return quarantined() or 'N'
		end
		local record = known(name)
		if mode == 'strict' and record.token ~= token and number(record.fence) >= number(token) then
			return 'S ' .. record.fence
		end
		-- An owner with the same token is the same lease, under a session that was replaced, or got too few votes.
		local refusal = not is_owner(record, id, lease) and record.token ~= token and taken(name, record)
		if refusal then
			if mode == 'queued' then
				queue_rules().enqueue_holder(id, lease, name, token, record)
			end
			return refusal
		end
		-- Neither the fence nor a quarantine is in the way: a lease that a quorum holds has no rival. A higher fence was
		-- left by a lease that got too few votes.
		redis.call('HSET', key, 'n:' .. name,
			granted(text(math.max(number(record.fence), number(fence))), token, lease, id, record.waiters))
		return '+'
	end

	local function regrant_strictly(id, lease, name, token, fence)
		return regrant(id, lease, name, token, fence, 'strict')
	end

	local function regrant_or_enqueue(id, lease, name, token, fence)
		return regrant(id, lease, name, token, fence, 'queued')
	end

	local function query_owner(name)
		local record = known(name)
		local answer = taken(name, record)
		if answer and record.successor ~= '' then
			return 'Y ' .. record.successor .. '\n' .. answer
		end
		return answer or quarantined() or 'F ' .. text(fence_of(record))
	end

	-- One page of the names that are held: first where the next one begins, then a line for each name.
	local function list_held(prefix, cursor)
		local queue = queue_rules()
		local function word(value)
			return (string.gsub(value, '[%%%c ]', function(char) return string.format('%%%02X', string.byte(char)) end))
		end
		local found = redis.call('HSCAN', key, cursor, 'MATCH', 'n:*', 'COUNT', 250)
		local lines = { 'L ' .. found[1] }
		for i = 1, #found[2], 2 do
			local name = string.sub(found[2][i], 3)
			local included = string.sub(name, 1, #prefix) == prefix or string.sub(name, 1, 1) == '/'
			local record = included and parse(found[2][i + 1])
			local owner = record and record.session and session(record.session)
			if owner then
				local line = { word(name), word(owner.holder), record.token, text(owner.last - millis) }
				for _, each in ipairs(queue.living(queue.others(record.waiters), 1)) do
					if each.token ~= queue.holder then
						line[#line + 1] = word(session(each.session).holder)
						line[#line + 1] = text(each.token)
					end
				end
				lines[#lines + 1] = table.concat(line, ' ')
			end
		end
		return table.concat(lines, '\n')
	end

	local function yield_name(id, lease, name, to)
		local record = known(name)
		if is_owner(record, id, lease) then
			put('n:' .. name, granted(record.fence, record.token, lease, id .. ' ' .. to, record.waiters))
		end
		return 'O'
	end

	-- Only the owner saves and reads: once the next one has read a value, that of a former owner can no longer change.
	local function is_asking_owner(id, lease, name)
		return asking(id) and is_owner(known(name), id, lease)
	end

	local function saved_value(field)
		local value = redis.call('HGET', key, field)
		if not value then
			return 0, 0, 0, ''
		end
		local token, revision, last, saved = match(value, '^(%d+) (%d+) (%d+) (.*)$')
		if number(last) <= millis then
			return 0, 0, 0, ''
		end
		return number(token), number(revision), tonumber(last) - millis, saved
	end

	local function save_value(id, lease, name, value_key, token, revision, saved, retention)
		if not is_asking_owner(id, lease, name) then
			return 'X'
		end
		local field = 't:' .. value_key .. '/' .. name
		local last_token, last_revision = saved_value(field)
		if number(token) > last_token or number(token) == last_token and number(revision) > last_revision then
			redis.call('HSET', key, field, token .. ' ' .. revision .. ' ' .. text(millis + retention) .. ' ' .. saved)
		end
		return 'O'
	end

	local function query_value(name, value_key)
		local token, revision, remaining, saved = saved_value('t:' .. value_key .. '/' .. name)
		return 'M ' .. text(token) .. ' ' .. text(revision) .. ' ' .. text(remaining) .. ' ' .. saved
	end

	local function read_value(id, lease, name, value_key)
		if not is_asking_owner(id, lease, name) then
			return 'X'
		end
		return query_value(name, value_key)
	end

	local function announce(channel, message)
		redis.call('PUBLISH', key .. ':channel:' .. channel, message)
		return 'O'
	end

	return { c = close, g = regrant, k = regrant_strictly, j = regrant_or_enqueue, l = query_owner, n = list_held,
		y = yield_name, s = save_value, t = query_value, m = read_value, p = announce }
end
