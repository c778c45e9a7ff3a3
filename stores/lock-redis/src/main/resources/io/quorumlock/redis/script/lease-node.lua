-- A voting node: runs a batch of operations in order and atomically, and answers each with one string.
--
-- KEYS[1]  the hash with all that the node knows, whose name also begins those of its channels
-- ARGV[1]  number of the client's connection, rising with every new one
-- ARGV[2]  how far a token may be ahead of this server's clock, in microseconds
-- ARGV[3]  how far the fence of a released name has to be behind it to be swept, in microseconds
-- ARGV[4]  run id of the server, different after every restart
-- ARGV[5]  1 if the connection takes part in the roll call, otherwise 0
-- ARGV[6]  and on: the operations, each a letter and its arguments
--
-- The handshake calls the script without arguments, and gets the id of the data.
--
-- One hash that never expires, as a server that runs short of memory may delete what expires. Its fields:
--
-- node            incarnation of the node, which is the time of its beginning, and the time from which it votes (in
--                 microseconds), longest lease time that it knows (in milliseconds), highest fence of the names that were
--                 swept, where to sweep next, id of the data, run, and directly behind it the protocol flag: nothing,
--                 +sealed2 or +lifted2, or from version 0.4, +sealed or +lifted. "Sealed" stands for a flag that is set,
--                 and "lifted" for a quarantine that has ended early. The id of the data and the run are the incarnation
--                 marker. A version reads a flag that it does not know as a part of the run, and so takes it for a restart
-- cause           why that incarnation began
-- failover, replaced, successor   what this server has learned about the servers before and after it; see arrival-rules.lua
-- notes           the node metadata, about the instances that use the node; see node-metadata.lua
-- call, e:<id>, entrants, roll   the roll call; see membership-rules.lua
-- sync:<namespace>, copier:<namespace>   the copying of the saved state; see sync-rules.lua
-- s:<id>          a session: highest connection number seen, incarnation of the node, end (in milliseconds), reply channel
--                 and public id of the holder, with ':' in between; counts only in the same incarnation
-- n:<name>        fence, and of a grant: token, lease, session, and once it is yielded, the public id of the successor;
--                 then a line for each lease that waits for the name: session, lease, token and fence
-- t:<key>/<name>  token and revision of a value that a holder has saved with the name, its end (in milliseconds), the value.
--                 The t stands for "text", which is the stored word for a saved value
--
-- <hash>:servers  a second hash, with the servers that the instances use for the other nodes; see witness-rules.lua
--
-- <hash>:channel:<channel>  not a key, but the channel for announcements, and for messages to the reply channel of a session
-- <hash>:channel:births     the channel that announces a birth, which is the beginning of a new incarnation, and
--                           that a session has expired, which is news to its instance if the clock was stepped
--
-- Answers: O ok, G gone, + granted, N no session, T taken, F free, S stale, A ahead, Q quarantined, V voting status,
-- R status and view, L names that are held, X not the owner, M a saved value, E failed without effect,
-- Y yielded: the successor, and T on a second line, K a sync record, P a page of the saved state, D rivals.
--
-- The rules are those of NodeRules in Java, with the same names in the same order; both answer random operations alike.
-- LeaseScript replaces each line that begins with '-- include' by the file that it names.
--
-- Lua's numbers are doubles, and tostring rounds them, so numbers are passed as text and stay below 2^53.
--
-- Under load, most of a node's time is spent in this script, and Lua creates every function again for each batch. So
-- rarely needed ones are created on demand.

local match = string.match
local key, run, takes_part = KEYS[1], ARGV[4], ARGV[5] == '1'
local connection, skew, behind = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
local read = redis.call('TIME')
local now = tonumber(read[1]) * 1000000 + tonumber(read[2])
local millis = math.floor(now / 1000)
local answers, at = {}, 6

-- One new name in so many causes a sweep. Its token and this server's clock choose it, so the nodes of a quorum sweep for
-- different names, and the caller does not wait for any of them. The number is a prime, because tokens often end in 000.
local names_per_sweep = 61

-- The usual operations take a free name and give it back, with nobody waiting. They are done here, before Lua creates a
-- function; the first other one, and what follows it, is left to the rules below. So is a new name that sweeps.
local began, voting, swept, data, marker = match(redis.call('HGET', key, 'node') or '',
	'^(%d+) (%d+) %d+ (%d+) %d+ (%x+) (.*)$')
local replication = tostring(redis.pcall('INFO', 'replication'))
if marker and tonumber(began) <= now
	and ((takes_part and (marker == run .. '+sealed2' or marker == run .. '+sealed') or marker == run)
			and tonumber(voting) <= now
		or takes_part and (marker == run .. '+lifted2' or marker == run .. '+lifted'))
	and string.find(replication, 'master_replid:' .. data, 1, true) then
	local lowest = math.max(tonumber(voting), tonumber(swept))
	local alive
	while ARGV[at] == 'a' or ARGV[at] == 'x' do
		local id, lease, field = ARGV[at + 1], ARGV[at + 2], 'n:' .. ARGV[at + 3]
		if id ~= alive then
			local seen, since, last = match(redis.call('HGET', key, 's:' .. id) or '', '^(%d+):(%d+):(%d+):')
			if seen ~= ARGV[1] or since ~= began or tonumber(last) <= millis then
				break
			end
			alive = id
		end
		local value = redis.call('HGET', key, field)
		local stored
		if ARGV[at] == 'x' then
			local fence, grant = match(value or '', '^(%d+) %d+ (.*)$')
			stored = grant == lease .. ' ' .. id and fence
		elseif value or (ARGV[at + 4] + now) % names_per_sweep > 0 then
			local token, fence = tonumber(ARGV[at + 4]), tonumber(match(value or '0', '^%d+$'))
			stored = fence and token > fence and token > lowest and token <= now + skew
				and ARGV[at + 5] .. ' ' .. ARGV[at + 4] .. ' ' .. lease .. ' ' .. id
		end
		if not stored or type(redis.pcall('HSET', key, field, stored)) == 'table' then
			break
		end
		answers[#answers + 1] = ARGV[at] == 'x' and 'O' or '+'
		at = at + (ARGV[at] == 'x' and 4 or 7)
	end
	if at > #ARGV then
		return answers
	end
end

-- A hash without a status is ours only if it is empty, or has other fields of ours.
if not marker then
	local page = redis.pcall('HSCAN', key, 0, 'COUNT', 1000)
	local fields, is_ours = page[2] or {}, false
	for i = 1, #fields, 2 do
		is_ours = is_ours or match(fields[i], '^[snte]:') and match(fields[i + 1], '^%d%d%d%d%d%d%d%d%d%d%d%d%d')
			or fields[i] == 'cause' and string.find(' new emptied restarted clock_set replica ', ' ' .. fields[i + 1] .. ' ', 1, true)
	end
	if #fields > 0 and not is_ours then
		return redis.error_reply('WRONGTYPE the hash has fields of another application')
	end
end

-- It is 0 if the server keeps it from scripts, so that a failover behind a proxy goes unnoticed.
local data_id = match(replication, 'master_replid:(%x+)') or '0'
if #ARGV == 0 then
	return { data_id }
end

local function text(value)
	return string.format('%.0f', value)
end

-- Rejects values that this script did not write.
local function number(value)
	local result = tonumber(value)
	if not result or result < 0 or result >= 9007199254740992 then
		error('WRONGVALUE', 0)
	end
	return result
end

-- For what has to work if memory is short: Redis then refuses only the first write of a script. Returns that
-- refusal, if there was one.
local function put(field, value, other_hash)
	local refusal = redis.pcall('HSET', other_hash or key, field, value)
	if type(refusal) == 'table' then
		redis.call('HDEL', key, '')
		redis.call('HSET', other_hash or key, field, value)
		return refusal
	end
end

-- The refusal that a heartbeat has overcome. A heartbeat precedes every new session, which must still fail if memory is
-- short.
local memory_refusal

local status
local function keep_status()
	put('node', status.began .. ' ' .. text(status.votes) .. (status.has_metadata and ' 0' or ' ') .. text(status.guard) .. ' '
		.. text(status.swept) .. ' ' .. status.cursor .. ' ' .. status.data .. ' ' .. run .. status.flag)
end

local function has_ended_early(flag)
	return flag == '+lifted2' or flag == '+lifted'
end

local function is_legacy(flag)
	return flag == '+sealed' or flag == '+lifted'
end

-- include node-metadata.lua

-- How an incarnation begins.
local function incarnation_rules()
	-- The node may have forgotten earlier grants, so it does not vote until the longest lease has ended.
	local function begin_incarnation(cause, began, guard, swept, had_incarnation, had_metadata)
		local votes = guard > 0 and began + guard * 1000 or 9007199254740991
		status = { began = text(began), votes = votes, guard = guard, swept = swept, cursor = '0', data = data_id, flag = '',
			has_metadata = true }
		keep_status()
		put('cause', cause)
		local keeper = metadata_rules()
		keeper.keep(keeper.first_metadata(had_incarnation, had_metadata))
		-- All connected instances then register their leases and lease times again
		redis.pcall('PUBLISH', key .. ':channel:births', 'born')
	end

	-- The time since which a server without a status cannot have forgotten a lock. Keys are lost with the process, with
	-- its role, by eviction or by commands that the server counts; otherwise that is the start of its process. A member of
	-- a cluster may have got the slot a moment ago, without the keys.
	local function blank_since()
		local info = redis.pcall('INFO', 'all')
		if type(info) ~= 'string' then
			return now
		end
		for _, command in ipairs({ 'flushall', 'flushdb', 'swapdb', 'debug', 'config|resetstat', 'config:' }) do
			if string.find(info, 'cmdstat_' .. command, 1, true) then
				return now
			end
		end
		local uptime = match(info, 'uptime_in_seconds:(%d+)')
		if not uptime or match(info, 'cluster_enabled:1') or not match(info, 'master_replid2:0+%s')
			or not match(info, 'evicted_keys:0%s') then
			return now
		end
		return now - math.max(tonumber(uptime) - 1, 0) * 1000000
	end

	return { begin_incarnation = begin_incarnation, blank_since = blank_since }
end

-- The flag of a marker; nil if the marker is from another run, or has a flag that this connection must take for a loss.
local function flag_of(marker)
	local flag = string.sub(marker, 1, #run) == run and string.sub(marker, #run + 1)
	return (flag == '' or takes_part and (flag == '+sealed2' or flag == '+sealed' or has_ended_early(flag))) and flag or nil
end

-- Why the node may have forgotten grants; nil if it has forgotten nothing. The id of the data changes when the server
-- becomes a master, but also when it gets its first replica, as for a backup. Only then it has had no other id before.
local function forgotten(began, data, flag)
	if number(began) > now then
		return 'clock_set'
	end
	if not flag then
		return 'restarted'
	end
	return data ~= data_id and not match(replication, 'master_replid2:0+%s') and 'replica' or nil
end

local function node()
	if status then
		return status
	end
	local value = redis.call('HGET', key, 'node')
	local began, votes, guard, swept, cursor, data, marker = match(value or '', '^(%d+) (%d+) (%d+) (%d+) (%d+) (%x+) (.*)$')
	if not marker then
		local start = incarnation_rules()
		local since = value and now or start.blank_since()
		start.begin_incarnation(since == now and 'emptied' or 'new', since, 0, 0, value, false)
		return status
	end
	local flag, has_metadata = flag_of(marker), match(guard, '^0%d') ~= nil
	local cause = forgotten(began, data, flag)
	if cause then
		incarnation_rules().begin_incarnation(cause, now, number(guard), number(swept), true, has_metadata)
		return status
	end
	status = { began = began, votes = number(votes), guard = number(guard), swept = number(swept), cursor = cursor,
		data = data_id, flag = flag, has_metadata = has_metadata }
	if data ~= data_id then
		keep_status()
	end
	return status
end

local function votes()
	return node().votes <= now or has_ended_early(status.flag)
end

local function quarantined()
	return not votes() and 'Q ' .. status.began or nil
end

local function keep_session(id, found)
	put('s:' .. id, text(found.connection) .. ':' .. node().began .. ':' .. text(found.last) .. ':' .. found.reply_channel
		.. ':' .. found.holder)
end

-- Nil if the session is not alive. One of a former incarnation is not, as the node may have forgotten grants and
-- releases under it.
local sessions = {}
local function session(id)
	local found = sessions[id]
	if found == nil then
		found = false
		local value = redis.call('HGET', key, 's:' .. id)
		if value then
			local seen, began, last, reply_channel, holder = match(value, '^(%d+):(%d+):(%d+):([^:]*):(.*)$')
			if not seen then
				error('WRONGVALUE', 0)
			end
			last = tonumber(last)
			if began == node().began and last > millis then
				found = { connection = tonumber(seen), last = last, reply_channel = reply_channel, holder = holder }
			end
		end
		sessions[id] = found
	end
	return found or nil
end

-- After a reconnect, an acquire of the old connection may arrive behind its own release, sent on the new one.
-- No instance would ever release such a grant, so a session accepts grants on its latest connection only.
local function asking(id)
	local found = session(id)
	if not found or found.connection > connection then
		return nil
	end
	if found.connection < connection then
		found.connection = connection
		keep_session(id, found)
	end
	return found
end

-- Reads what is stored for a name; nil if that is not ours.
local function parse(value)
	local fence, grant, waiters = match(value, '^(%d+)([^\n]*)(.*)$')
	if grant == '' then
		return { fence = fence, waiters = waiters }
	end
	local token, lease, id, successor = match(grant or '', '^ (%d+) (%d+) (%S+) ?(.*)$')
	return token and { fence = fence, waiters = waiters, token = token, lease = lease, session = id, successor = successor }
end

local function record_of(name)
	return parse(redis.call('HGET', key, 'n:' .. name) or '0')
end

local function known(name)
	return record_of(name) or error('WRONGVALUE', 0)
end

local function granted(fence, token, lease, id, waiters)
	return fence .. ' ' .. token .. ' ' .. lease .. ' ' .. id .. waiters
end

-- The node may have forgotten grants from before it began to vote, so all later tokens lie above that time.
local function fence_of(record)
	return math.max(number(record.fence), votes() and status.votes or 0, status.swept)
end

-- A fence may lie far ahead since a time in which the clock did. Without a token above it, the name would stay free until
-- then.
local function is_ahead(token, fence)
	return token > math.max(now, fence) + skew
end

local function is_owner(record, id, lease)
	return record.session == id and record.lease == lease
end

local function taken(name, record)
	local owner = record.session and session(record.session)
	if not owner then
		if record.session then
			-- It may lose the name now, and must not live again if the clock is set back
			if redis.pcall('HDEL', key, 's:' .. record.session) == 1 then
				redis.pcall('PUBLISH', key .. ':channel:births', 'expired')
			end
		end
		return nil
	end
	-- An unnoticed failover may have lost the release, which only the owner can know. A token is about the time of its
	-- request, so short locks are spared. Only Redis needs this rule, which has no counterpart in Java.
	if data_id == '0' and math.abs(now - tonumber(record.token)) > 1000000 then
		redis.pcall('PUBLISH', key .. ':channel:' .. owner.reply_channel, 'blocking ' .. record.lease .. ' ' .. name)
	end
	return 'T ' .. text(owner.last - millis) .. ' ' .. record.token .. ' ' .. text(fence_of(record)) .. ' ' .. owner.holder,
		owner
end

-- For names that somebody waits for.
local function queue_rules()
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

	-- Gives a released name to the first waiter that is alive, listens and has a token above the fence. The session of an
	-- instance that has died lives on for a while, but its connection is gone.
	local function grant_to_next(name, record)
		local found = others(record.waiters, record.session, record.lease)
		local highest = number(record.fence)
		for i, each in ipairs(found) do
			local asker = session(each.session)
			local message = each.lease .. ' ' .. text(each.token) .. ' '
			if asker and each.token <= highest then
				tell(asker.reply_channel, 'refused ' .. message .. record.fence)
			elseif asker and listens(asker.reply_channel) then
				put('n:' .. name, granted(each.fence, text(each.token), each.lease, each.session, lines(found, i + 1)))
				tell(asker.reply_channel, 'granted ' .. message .. (living(found, i + 1)[1] and '1' or '0'))
				return
			end
		end
		put('n:' .. name, record.fence)
	end

	return { enqueue = enqueue, grant_to_next = grant_to_next, leave = leave, without = without, others = others,
		living = living }
end

-- Removes what nobody needs any more, a part each time, and more if there is much of it. Names that are free leave their
-- fence to all names that are not known, once that is so old that it is in nobody's way.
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

local function open(id, lease_time, holder, reply_channel)
	local found = session(id)
	if found and found.connection > connection then
		return 'O'
	end
	if tonumber(lease_time) <= 0 then
		error('ERR', 0)
	end
	if memory_refusal then
		error(memory_refusal, 0)
	end
	-- Fails if memory is short
	redis.call('HSET', key, 's:' .. id, '')
	found = { connection = connection, last = millis + lease_time, reply_channel = reply_channel, holder = holder }
	keep_session(id, found)
	metadata_rules().record_session(id, found.last)
	sessions[id] = found
	sweep()
	return 'O'
end

local function renew(id, lease_time)
	local found = session(id)
	if not found then
		return quarantined() or 'G'
	end
	found.connection = math.max(found.connection, connection)
	found.last = millis + lease_time
	keep_session(id, found)
	metadata_rules().record_session(id, found.last)
	sessions[id] = found.last > millis and found
	sweep()
	return 'O'
end

local function acquire(id, lease, name, token, fence, waits)
	local asker = asking(id)
	local refusal = quarantined() or (not asker and 'N')
	if refusal then
		return refusal
	end
	local record = known(name)
	if is_owner(record, id, lease) then
		if token == record.token then
			return '+'
		end
	elseif record.session and record.successor ~= asker.holder then
		local answer, owner = taken(name, record)
		if answer then
			if waits == '1' then
				queue_rules().enqueue(id, lease, name, token, fence, record, owner)
			end
			return answer
		end
	end
	-- Not number(): a token that is too large for a double is ahead.
	local asked, granted_before = tonumber(token), fence_of(record)
	if asked <= granted_before then
		return 'S ' .. text(granted_before)
	end
	if is_ahead(asked, granted_before) then
		return 'A ' .. text(now)
	end
	local waiters = record.waiters
	if waits == '1' and waiters ~= '' then
		waiters = queue_rules().without(waiters, id, lease)
	end
	local new = redis.call('HSET', key, 'n:' .. name, granted(fence, token, lease, id, waiters)) == 1
	-- As often as names are added
	if new and (asked + now) % names_per_sweep == 0 then
		sweep()
	end
	return '+'
end

local function release(id, lease, name)
	asking(id)
	local record = record_of(name)
	-- What is not ours holds no grant, and a release that fails would be repeated for ever.
	if not record then
		return 'O'
	end
	if not is_owner(record, id, lease) then
		if record.waiters ~= '' then
			queue_rules().leave(id, lease, name, record)
		end
	elseif record.waiters == '' then
		put('n:' .. name, record.fence)
	else
		queue_rules().grant_to_next(name, record)
	end
	return 'O'
end

local function rare_operations()
	local function close(id)
		redis.call('HDEL', key, 's:' .. id)
		sessions[id] = false
		return 'O'
	end

	local function regrant(id, lease, name, token, fence, is_strict)
		number(token)
		number(fence)
		if not asking(id) then
			return quarantined() or 'N'
		end
		local record = known(name)
		if is_strict and record.token ~= token and number(record.fence) >= number(token) then
			return 'S ' .. record.fence
		end
		-- An owner with the same token is the same lease, under a session that was replaced, or got too few votes.
		local refusal = not is_owner(record, id, lease) and record.token ~= token and taken(name, record)
		if refusal then
			return refusal
		end
		-- Neither the fence nor a quarantine is in the way: a lease that a quorum holds has no rival. A higher fence was
		-- left by a lease that got too few votes.
		redis.call('HSET', key, 'n:' .. name,
			granted(text(math.max(number(record.fence), number(fence))), token, lease, id, record.waiters))
		return '+'
	end

	local function regrant_strictly(id, lease, name, token, fence)
		return regrant(id, lease, name, token, fence, true)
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
					line[#line + 1] = word(session(each.session).holder)
					line[#line + 1] = text(each.token)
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

	return { c = close, g = regrant, k = regrant_strictly, l = query_owner, n = list_held, y = yield_name, s = save_value,
		t = query_value, m = read_value, p = announce }
end

-- The lease of a newcomer, for which no roll call waits.
local short_millis = 2000

-- include membership-rules.lua

-- include status-rules.lua

-- include arrival-rules.lua

-- include sync-rules.lua

-- include witness-rules.lua

-- Two tables instead of one for each operation, as they are also created again for each batch.
local operations = { a = acquire, x = release, o = open, r = renew }
local arguments = { h = 2, b = 10, o = 4, r = 2, c = 1, a = 6, g = 5, k = 5, x = 3, l = 1, n = 2, y = 4, s = 8,
	t = 2, m = 4, p = 2, w = 4, z = 0, d = 5, R = 1, W = 2, C = 3, S = 2, F = 1, M = 3 }

-- Runs one operation. An error, such as a value that is not ours, is the answer to this operation only: otherwise the
-- batch would be left half done and unanswered.
local function answer(operation, at, last)
	local is_status = operation == 'h' or operation == 'b'
	local is_move = operation == 'w' or operation == 'z'
	local rule = operations[operation] or (is_status and status_rules or is_move and arrival_rules
		or operation == 'd' and witness_rules or match(operation, '%u') and sync_rules or rare_operations)()[operation]
	local ok, result = pcall(rule, unpack(ARGV, at, last))
	if ok then
		return result
	end
	local message = tostring(type(result) == 'table' and result.err or result)
	local forbidden = match(message, 'executing the script') or match(message, 'ACL failure')
	return 'E ' .. (forbidden and 'NOPERM' or match(message, '%u%u%u+') or 'ERR')
end

while at <= #ARGV do
	local operation = ARGV[at]
	local last = at + arguments[operation]
	answers[#answers + 1] = answer(operation, at + 1, last)
	at = last + 1
end
return answers
