-- Registers the node sets of the instances that share a namespace on this server. It belongs to no format: instances of
-- different formats, or with different nodes, notice each other by it, so all versions must understand it.
--
-- KEYS[1]  string: identity of the server, the same for all instances; outlives restarts if the data does
-- KEYS[2]  hash: instance -> time until which it counts (in milliseconds), and its node set
-- ARGV[1]  identity of the server, if it has none yet
-- ARGV[2]  calling instance
-- ARGV[3]  its node set; empty to read only
-- ARGV[4]  how long its entry counts, in milliseconds
-- ARGV[5]  the hash in which instances of version 0.1 register; left out if there are none
-- ARGV[6]  1 if the instance takes part in the roll call. The time in its entry then has a leading zero, which all
--          versions accept. The node is not flagged while an instance is registered without one
--
-- Answers the identity, then each instance with another node set or of version 0.2, followed by its set.
-- A hash that is not ours is left alone, and answered as an empty instance, followed by its key.
-- Version 0.1 keeps its locks
-- elsewhere, so neither may use a server beside the other: it refuses one where it finds another format than its own,
-- which is 1, and its node sets are answered here as those of a format 0.1.
--
-- In a large fleet, the field 'agreed' spares most calls the reading of all entries. It has a time that the hash
-- outlasts, and the node set of all entries. It is no valid entry, so each call of any version that reads them removes it.

local function has_other_type(reply)
	return type(reply) == 'table' and string.find(reply.err or '', 'WRONGTYPE', 1, true)
end

local identity = redis.pcall('GET', KEYS[1])
if has_other_type(identity) or type(identity) == 'string' and not string.match(identity, '^%x+$') then
	return { '' }
elseif type(identity) == 'table' then
	return identity
elseif not identity then
	identity = ARGV[1]
	-- If memory is short, all instances propose the same identity until a restart.
	redis.pcall('SET', KEYS[1], identity)
end

local read = redis.call('TIME')
local now = tonumber(read[1]) * 1000 + math.floor(tonumber(read[2]) / 1000)
local answer = { identity }
local large_fleet, agreed_millis = 16, 60000

-- A hash is ours if it is empty, or has an entry that begins with a time in milliseconds and the number of a format.
local function is_foreign(entries)
	for i = 2, #entries, 2 do
		if string.match(entries[i], '^0?%d%d%d%d%d%d%d%d%d%d%d%d%d+ %d') or string.match(entries[i], '^until %d+ %d') then
			return false
		end
	end
	return #entries > 0 or has_other_type(entries)
end

local function meet(key, sign, own, as)
	local longest, answered = 0, #answer
	local own_last = now + tonumber(ARGV[4])
	local entry = ARGV[3] ~= '' and sign .. string.format('%.0f', own_last) .. ' ' .. own
	if entry then
		local agreed_until, agreed = string.match(tostring(redis.pcall('HGET', key, 'agreed')), '^until (%d+) (.+)$')
		if agreed == ARGV[3] and own_last <= tonumber(agreed_until) then
			redis.pcall('HSET', key, ARGV[2], entry)
			return
		end
	end
	-- An error if another member of a cluster has the key
	local entries = redis.pcall('HGETALL', key)
	if is_foreign(entries) then
		answer[#answer + 1] = ''
		answer[#answer + 1] = key
		return
	end
	if entry and type(redis.pcall('HSET', key, ARGV[2], entry)) == 'number' then
		local at = 1
		while entries[at] and entries[at] ~= ARGV[2] do
			at = at + 2
		end
		entries[at], entries[at + 1] = ARGV[2], entry
	end
	for i = 1, #entries, 2 do
		local instance, last, text = entries[i], string.match(entries[i + 1], '^(%d+) (.+)$')
		text = text and as(text)
		if not last or tonumber(last) <= now then
			redis.call('HDEL', key, instance)
		else
			longest = math.max(longest, tonumber(last))
			local older = #(string.match(instance, '/(%x+)$') or '') == 32
			if text and instance ~= ARGV[2] and (text ~= ARGV[3] or older) then
				answer[#answer + 1] = instance
				answer[#answer + 1] = text
			end
		end
	end
	if #entries > 2 * large_fleet and #answer == answered and ARGV[3] ~= '' then
		local last = now + tonumber(ARGV[4]) + agreed_millis
		redis.pcall('HSET', key, 'agreed', string.format('until %.0f ', last) .. ARGV[3])
		longest = math.max(longest, last)
	end
	if longest > 0 then
		redis.call('PEXPIREAT', key, string.format('%.0f', longest))
	end
end

meet(KEYS[2], ARGV[6] == '1' and '0' or '', ARGV[3], function(text) return text end)
if ARGV[5] then
	meet(ARGV[5], '', '2', function(text) return string.match(text, '^1 ') and '0.' .. text end)
end
return answer
