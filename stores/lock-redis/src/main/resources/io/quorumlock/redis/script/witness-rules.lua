-- A part of lease-node.lua: this node as a witness of the processes that the instances use for the other nodes, as
-- Declaration describes it in Java. The declarations are in the hash <hash>:servers, which earlier versions ignore. It has
-- these fields, whose times are in milliseconds:
--
-- i:<id>          a declaration: its number, the incarnation of this node, the restart guard and the public id of the
--                 instance; then a line for each process: its identity, its run id, and when it last answered
-- p:<identity>    the run id, if all declarations have the same one. Otherwise two declarations that differ, each as its
--                 id and the run id. This spares most calls the reading of all declarations
-- swept           when the declarations that have ended were last removed
--
-- <hash>:channel:servers   the channel that announces an identity whose declarations have begun or ceased to differ
local function witness_rules()
	local hash, sweep_millis = key .. ':servers', 60000

	-- Like a renewal, a declaration also works if memory is short.
	local function keep(field, value)
		memory_refusal = put(field, value, hash) or memory_refusal
	end

	-- The uses of a stored declaration that have not ended. A time far ahead stems from a clock that has been set back.
	local function uses_of(id, value)
		local began, guard, holder, lines = match(value or '', '^%d+ (%d+) (%d+) ([^\n]*)(.*)$')
		local uses = {}
		for identity, of_run, heard in string.gmatch(began == status.began and lines or '', '\n(%x+) (%x+) (%d+)') do
			if math.abs(millis - heard) < tonumber(guard) then
				uses[#uses + 1] = { id = id, holder = holder, identity = identity, run = of_run, heard = tonumber(heard),
					last = heard + guard }
			end
		end
		return uses
	end

	local function stored_use(id, identity, of_run)
		for _, use in ipairs(uses_of(id, redis.call('HGET', hash, 'i:' .. id))) do
			if use.identity == identity and use.run == of_run then
				return use
			end
		end
	end

	-- Reads the uses of all instances, and removes the fields that nobody needs any more.
	local all
	local function sweep_all()
		if all then
			return all
		end
		all = {}
		local fields, is_used = redis.call('HGETALL', hash), {}
		for i = 1, #fields, 2 do
			local id = match(fields[i], '^i:(%w+)$')
			local uses = id and uses_of(id, fields[i + 1]) or {}
			for _, use in ipairs(uses) do
				all[#all + 1], is_used[use.identity] = use, true
			end
			if id and not uses[1] then
				redis.call('HDEL', hash, fields[i])
			end
		end
		for i = 1, #fields, 2 do
			local identity = match(fields[i], '^p:(%x+)$')
			if identity and not is_used[identity] then
				redis.call('HDEL', hash, fields[i])
			end
		end
		keep('swept', text(millis))
		return all
	end

	local function later(one, other)
		return (one and one.heard >= other.heard) and one or other
	end

	-- A use of another process with the same identity, preferably of an instance that is still running.
	local function rival_of(own)
		local field = 'p:' .. own.identity
		local summary = redis.call('HGET', hash, field)
		if summary == own.run then
			return nil
		end
		local one, one_run, other, other_run = match(summary or '', '^(%w+) (%x+) (%w+) (%x+)$')
		local known = one and { stored_use(one, own.identity, one_run), stored_use(other, own.identity, other_run) } or {}
		local ally, rival = own, nil
		for _, use in ipairs(known[1] and known[2] and known or sweep_all()) do
			if use.identity == own.identity and use.run == own.run then
				ally = later(ally, use)
			elseif use.identity == own.identity then
				rival = later(rival, use)
			end
		end
		keep(field, rival and ally.id .. ' ' .. own.run .. ' ' .. rival.id .. ' ' .. rival.run or own.run)
		if (rival == nil) ~= (one == nil) then
			redis.pcall('PUBLISH', key .. ':channel:servers', own.identity)
		end
		return rival
	end

	-- The processes come as lines, each with the identity, the run id, and the time since the last answer. The answer has a
	-- line for each process that has a rival.
	local function declare(id, sequence, guard, holder, processes)
		node()
		local field = 'i:' .. (match(id, '^%w+$') or error('WRONGVALUE', 0))
		local value = redis.call('HGET', hash, field)
		-- A request on a former connection may arrive late
		if tonumber(match(value or '', '^%d+') or 0) < number(sequence) then
			value = sequence .. ' ' .. status.began .. ' ' .. text(number(guard)) .. ' ' .. holder
				.. string.gsub(processes, '(\n%x+ %x+ )(%d+)', function(process, silent) return process .. text(millis - silent) end)
			if processes == '' then
				redis.call('HDEL', hash, field)
			else
				keep(field, value)
			end
		end
		local lines, uses = { 'D' }, uses_of(id, value)
		-- An instance that declares two processes is its own rival, which the summary must show before the first answer
		for _, own in ipairs(uses) do
			rival_of(own)
		end
		for _, own in ipairs(uses) do
			local rival = rival_of(own)
			if rival then
				lines[#lines + 1] = table.concat({ own.identity, own.run, text(math.max(0, millis - rival.heard)),
					text(rival.last - millis), rival.holder }, ' ')
			end
		end
		if math.abs(millis - (tonumber(redis.call('HGET', hash, 'swept')) or 0)) >= sweep_millis then
			sweep_all()
		end
		return table.concat(lines, '\n')
	end

	return { d = declare }
end
