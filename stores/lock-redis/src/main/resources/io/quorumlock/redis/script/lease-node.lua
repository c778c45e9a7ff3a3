-- A voting node: runs a batch of operations in order and atomically, and answers each with one string.
--
-- This file has the operations that make a lock: open, renew, acquire and release. An instance opens a session, and
-- acquires names under it. A grant counts only while its session is alive, so one renewal keeps all its locks. Each
-- grant has a token above the fence of the name, which is the highest token that was granted or reserved before.
--
-- The rules are those of NodeRules in Java, with the same names in the same order; both answer random operations alike.
--
-- LeaseScript replaces each line that begins with '-- include' by the file that it names. The result is one script, in
-- which each file can use the locals of the files before it. Behind a colon are the functions that this file calls.
--
-- batch.lua             the keys and arguments of a batch, and the server's clock
-- shortcut.lua          a faster copy of acquire and release for names that nobody else wants
-- data-identity.lua     whose data the server holds, and the answer to the handshake
-- hash.lua              the fields of the one hash that stores everything: text, put
-- node-status.lua       the stored status of the node
-- node-metadata.lua     what the node knows about the instances that use it: metadata_rules
-- incarnation.lua       how the node notices a loss of data: quarantined
-- sessions.lua          the record of a session: session, asking, keep_session
-- names.lua             the record of a name: record_of, known, granted, is_owner, taken, fence_of, is_ahead
-- queue-rules.lua       the leases that wait for a name: queue_rules
-- sweep.lua             the removal of what nobody needs any more: sweep
--
-- These files follow the four operations:
--
-- rare-operations.lua   the other operations on sessions, names and saved values
-- membership-rules.lua  the roll call
-- status-rules.lua      the length of the quarantine, and the protocol flag
-- arrival-rules.lua     instances that change their server
-- sync-rules.lua        the copying of the saved state between nodes
-- witness-rules.lua     the servers that the instances use for the other nodes
-- dispatch.lua          the loop that runs the batch, and the letters of the answers

-- include batch.lua
-- include shortcut.lua
-- include data-identity.lua
-- include hash.lua
-- include node-status.lua
-- include node-metadata.lua
-- include incarnation.lua
-- include sessions.lua
-- include names.lua
-- include queue-rules.lua
-- include sweep.lua

-- Opens a session, which lasts for the lease time unless it is renewed. Answers O. A late request from an earlier
-- connection changes nothing.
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

-- Renews a session, and with it all its grants. Answers O. A session that has ended stays so: the answer is then G
-- (gone), or Q if the node is quarantined.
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

-- Grants a name to a lease, with the token that the instance proposes. The argument 'fence' is the last token that the
-- lease reserves, and 'waits' is 1 if the lease wants to wait in the queue of a name that is taken. The answers:
--
-- +  granted
-- Q  quarantined: the node may have forgotten grants, and does not vote yet
-- N  no session: it is not alive, or has moved to a later connection
-- T  taken: the name has another owner, whose session is alive
-- S  stale: the token is not above the fence
-- A  ahead: the token is too far ahead of this server's clock
local function acquire(id, lease, name, token, fence, waits)
	local asker = asking(id)
	local refusal = quarantined() or (not asker and 'N')
	if refusal then
		return refusal
	end
	local record = known(name)
	if is_owner(record, id, lease) then
		-- A repeated request gets the same answer
		if token == record.token then
			return '+'
		end
	elseif record.session and record.successor ~= asker.holder then
		-- Another lease has the grant, and has not yielded it to this instance. It counts while its session is alive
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
	if waiters ~= '' and is_owner(record, id, lease) then
		queue_rules().tell_overtaken(waiters, fence)
	end
	-- As often as names are added
	if new and (asked + now) % names_per_sweep == 0 then
		sweep()
	end
	return '+'
end

-- Releases a name if the lease owns it, and grants it to the next waiter. The fence stays, so that the next token is
-- higher. A lease that only waits for the name leaves the queue. Answers O.
local function release(id, lease, name)
	-- Records the connection, so that a late acquire from an earlier connection cannot undo this release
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

-- include rare-operations.lua
-- include membership-rules.lua
-- include status-rules.lua
-- include arrival-rules.lua
-- include sync-rules.lua
-- include witness-rules.lua
-- include dispatch.lua
