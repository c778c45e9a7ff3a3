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
--
-- Answers the identity, then each instance with another node set or of version 0.2, followed by its set.
-- Version 0.1 keeps its locks
-- elsewhere, so neither may use a server beside the other: it refuses one where it finds another format than its own,
-- which is 1, and its node sets are answered here as those of a format 0.1.

local identity = redis.call('GET', KEYS[1])
if not identity then
	identity = ARGV[1]
	-- If memory is short, all instances propose the same identity until a restart.
	redis.pcall('SET', KEYS[1], identity)
end

local read = redis.call('TIME')
local now = tonumber(read[1]) * 1000 + math.floor(tonumber(read[2]) / 1000)
local answer = { identity }

local function meet(key, own, as)
	local longest = 0
	if ARGV[3] ~= '' then
		local last = now + tonumber(ARGV[4])
		redis.pcall('HSET', key, ARGV[2], string.format('%.0f', last) .. ' ' .. own)
	end
	-- An error if another member of a cluster has the key
	local entries = redis.pcall('HGETALL', key)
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
	if longest > 0 then
		redis.call('PEXPIREAT', key, string.format('%.0f', longest))
	end
end

meet(KEYS[2], ARGV[3], function(text) return text end)
if ARGV[5] then
	meet(ARGV[5], '2', function(text) return string.match(text, '^1 ') and '0.' .. text end)
end
return answer
