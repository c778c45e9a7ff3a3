-- A part of lease-node.lua: the queue of the leases that wait for a name, and the grant to the next of them. The queue
-- is stored in the record of the name; see names.lua.
local function queue_rules()
	-- Takes the place of the token in the line of a holder that lacks this node's vote, whose token takes the place of the
	-- fence. It sorts ahead of all others, and earlier versions drop it as too low.
	local holder = 1

	-- Messages are hints: locks also work if the user may not publish.
	local function tell(reply_channel, message)
		redis.pcall('PUBLISH', key .. ':channel:' .. reply_channel, message)
	end

	-- Whether an instance listens here. PUBLISH does not tell: a replica or another member of a cluster passes the message
	-- on as well, and who was told of a grant must have it.
	local function listens(reply_channel)
		local channel = key .. ':channel:' .. reply_channel
		local found = redis.pcall('PUBSUB', 'NUMSUB', channel)
		if found.err ~= nil or found[2] > 0 then
			return true
		end
		-- If the user may not subscribe, living instances do not listen either, but poll. Redis 6 cannot check that.
		local checked, allowed = pcall(redis.acl_check_cmd, 'SUBSCRIBE', channel)
		return checked and not allowed
	end

	-- The waiters in their order, without one of them.
	local function others(waiters, id, lease)
		local found = {}
		for waiting, number_of_lease, token, fence in string.gmatch(waiters, '\n(%S+) (%d+) (%d+) (%d+)') do
			if waiting ~= id or number_of_lease ~= lease then
				found[#found + 1] = { session = waiting, lease = number_of_lease, token = number(token), fence = fence }
			end
		end
		return found
	end

	local function lines(found, from)
		local result = {}
		for i = from, #found do
			local each = found[i]
			result[#result + 1] = '\n' .. each.session .. ' ' .. each.lease .. ' ' .. text(each.token) .. ' ' .. each.fence
		end
		return table.concat(result)
	end

	local function living(found, from)
		local result = {}
		for i = from, #found do
			if session(found[i].session) then
				result[#result + 1] = found[i]
			end
		end
		return result
	end

	-- The record with other waiters.
	local function with(record, waiters)
		if not record.session then
			return record.fence .. waiters
		end
		local successor = record.successor == '' and '' or ' ' .. record.successor
		return granted(record.fence, record.token, record.lease, record.session .. successor, waiters)
	end

	local function without(waiters, id, lease)
		return lines(others(waiters, id, lease), 1)
	end

	local function leave(id, lease, name, record)
		local left = without(record.waiters, id, lease)
		if left ~= record.waiters then
			put('n:' .. name, with(record, left))
		end
	end

	local function earlier(one, other)
		if one.token ~= other.token then
			return one.token < other.token
		end
		return one.session .. ' ' .. one.lease < other.session .. ' ' .. other.lease
	end

	local function enqueue(id, lease, name, token, fence, record, owner)
		token = tonumber(token)
		if token <= fence_of(record) or is_ahead(token, fence_of(record)) then
			return
		end
		local found = others(record.waiters, id, lease)
		if #found >= 32 then
			found = living(found, 1)
		end
		if #found >= 32 then
			return
		end
		found[#found + 1] = { session = id, lease = lease, token = token, fence = fence }
		table.sort(found, earlier)
		-- If memory is short, the answer is more important than the place in the queue.
		if type(redis.pcall('HSET', key, 'n:' .. name, with(record, lines(found, 1)))) ~= 'table' then
			tell(owner.reply_channel, 'wanted ' .. record.lease .. ' ' .. name)
		end
	end

	-- If the queue is full, its last waiter has to ask again.
	local function enqueue_holder(id, lease, name, token, record)
		local found = others(record.waiters, id, lease)
		found[#found + 1] = { session = id, lease = lease, token = holder, fence = token }
		table.sort(found, earlier)
		found[33] = nil
		redis.pcall('HSET', key, 'n:' .. name, with(record, lines(found, 1)))
	end

	-- Tells the waiters whose tokens have become too low, because the owner has raised its token. They can then return to the
	-- head of the queue before its release.
	local function tell_overtaken(waiters, fence)
		for _, each in ipairs(others(waiters)) do
			local asker = each.token <= tonumber(fence) and each.token ~= holder and session(each.session)
			if asker then
				tell(asker.reply_channel, 'refused ' .. each.lease .. ' ' .. text(each.token) .. ' ' .. fence)
			end
		end
	end

	-- Gives a released name to the first waiter that is alive, listens and has a token above the fence. The session of an
	-- instance that has died lives on for a while, but its connection is gone. A holder needs no message.
	local function grant_to_next(name, record)
		local found = others(record.waiters, record.session, record.lease)
		local highest = number(record.fence)
		for i, each in ipairs(found) do
			local asker = session(each.session)
			local message = each.lease .. ' ' .. text(each.token) .. ' '
			if asker and each.token ~= holder and each.token <= highest then
				tell(asker.reply_channel, 'refused ' .. message .. record.fence)
			elseif asker and listens(asker.reply_channel) then
				if each.token == holder then
					local fence = text(math.max(highest, number(each.fence)))
					put('n:' .. name, granted(fence, each.fence, each.lease, each.session, lines(found, i + 1)))
					return
				end
				put('n:' .. name, granted(each.fence, text(each.token), each.lease, each.session, lines(found, i + 1)))
				tell(asker.reply_channel, 'granted ' .. message .. (living(found, i + 1)[1] and '1' or '0'))
				return
			end
		end
		put('n:' .. name, record.fence)
	end

	return { enqueue = enqueue, enqueue_holder = enqueue_holder, grant_to_next = grant_to_next, leave = leave,
		without = without, others = others, living = living, tell_overtaken = tell_overtaken, holder = holder }
end
