-- A part of lease-node.lua: removes the sessions, saved values and names that nobody needs any more. It removes a part
-- each time, and more if there is much of it. Names that are free leave their fence to all names that are not known,
-- once that fence is so old that it is in nobody's way.
local function sweep()
	local queue = queue_rules()
	local newest_over = now - behind

	local function is_over(field, value)
		local kind = string.sub(field, 1, 2)
		if kind == 's:' then
			local began, last = match(value, '^%d+:(%d+):(%d+):')
			return began and (began ~= node().began or tonumber(last) <= millis)
		elseif kind == 't:' then
			local last = match(value, '^%d+ %d+ (%d+) ')
			return last and tonumber(last) <= millis
		end
		local record = kind == 'n:' and parse(value)
		local fence = record and tonumber(record.fence)
		if not record or fence > newest_over or record.session and session(record.session)
			or record.waiters ~= '' and queue.living(queue.others(record.waiters), 1)[1] then
			return false
		end
		status.swept = math.max(status.swept, fence)
		return true
	end

	local pages, removed, expired = 0, 0, false
	repeat
		local found = redis.call('HSCAN', key, node().cursor, 'COUNT', 100)
		status.cursor = found[1]
		removed = 0
		local fields = found[2]
		for i = 1, #fields, 2 do
			-- Most fields are names that were released lately. Their value is only a number, so they need no parsing
			if (tonumber(fields[i + 1]) or newest_over) <= newest_over and is_over(fields[i], fields[i + 1]) then
				removed = removed + redis.call('HDEL', key, fields[i])
				expired = expired or string.sub(fields[i], 1, 2) == 's:'
			end
		end
		pages = pages + 1
	until removed < 25 or pages == 10
	if expired then
		redis.pcall('PUBLISH', key .. ':channel:births', 'expired')
	end
	keep_status()
end
