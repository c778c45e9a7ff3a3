-- A part of lease-node.lua: the hash with all that the node knows, and the functions that write and check its values.
--
-- It is one hash that never expires, as a server that runs short of memory may delete what expires. Its fields:
--
-- node            the status of the node; see node-status.lua
-- cause           why the incarnation began; see incarnation.lua
-- s:<id>          a session; see sessions.lua
-- n:<name>        a name, with its fence, its grant and its waiters; see names.lua
-- t:<key>/<name>  a value that a holder has saved with a name; see rare-operations.lua
-- failover, replaced, successor   what this server has learned about the servers before and after it;
--                 see arrival-rules.lua
-- notes           the node metadata, about the instances that use the node; see node-metadata.lua
-- call, e:<id>, entrants, roll   the roll call; see membership-rules.lua
-- sync:<namespace>, copier:<namespace>   the copying of the saved state; see sync-rules.lua
--
-- <hash>:servers  a second hash, with the servers that the instances use for the other nodes; see witness-rules.lua
--
-- <hash>:channel:<channel>  not a key, but the channel for announcements, and for messages to the reply channel of a
--                           session
-- <hash>:channel:births     the channel that announces a birth, which is the beginning of a new incarnation, and
--                           that a session has expired, which is news to its instance if the clock was stepped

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
