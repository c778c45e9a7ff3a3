-- Registers the node sets of the instances that share a namespace on this server. It belongs to no format: instances of
-- different formats, or with different nodes, notice each other by it, so all versions must understand it.
--
-- KEYS[1]  string: identity of the server, the same for all instances; outlives restarts if the data does
-- KEYS[2]  hash: instance -> time until which it counts (in milliseconds), and its node set
-- ARGV[1]  identity of the server, if it has none yet
-- ARGV[2]  calling instance
-- ARGV[3]  its node set; empty to read only
-- ARGV[4]  how long its entry counts, in milliseconds
--
-- Answers the identity, then for each different node set of others an instance and that set.

local identity = redis.call('GET', KEYS[1])
if not identity then
	identity = ARGV[1]
	-- If memory is short, all instances propose the same identity until a restart.
	redis.pcall('SET', KEYS[1], identity)
end

local read = redis.call('TIME')
local now = tonumber(read[1]) * 1000 + math.floor(tonumber(read[2]) / 1000)
local longest = 0
if ARGV[3] ~= '' then
	local last = now + tonumber(ARGV[4])
	redis.pcall('HSET', KEYS[2], ARGV[2], string.format('%.0f', last) .. ' ' .. ARGV[3])
end

local answer = { identity }
local told = { [ARGV[3]] = true }
local entries = redis.call('HGETALL', KEYS[2])
for i = 1, #entries, 2 do
	local instance, last, text = entries[i], string.match(entries[i + 1], '^(%d+) (.+)$')
	if not last or tonumber(last) <= now then
		redis.call('HDEL', KEYS[2], instance)
	else
		longest = math.max(longest, tonumber(last))
		if instance ~= ARGV[2] and not told[text] then
			told[text] = true
			answer[#answer + 1] = instance
			answer[#answer + 1] = text
		end
	end
end
if longest > 0 then
	redis.call('PEXPIREAT', KEYS[2], string.format('%.0f', longest))
end
return answer
