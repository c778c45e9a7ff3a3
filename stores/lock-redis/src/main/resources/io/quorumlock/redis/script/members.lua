-- Lists the instances that are registered by node-sets.lua, and changes nothing.
--
-- KEYS[1]  hash: instance -> time until which it counts (in milliseconds), and its node set
--
-- Answers each instance whose entry has not expired, followed by the milliseconds that are left and by its node set.

local read = redis.call('TIME')
local now = tonumber(read[1]) * 1000 + math.floor(tonumber(read[2]) / 1000)
local answer = {}
-- An error, which has no entries, if another application has put something else under the key
local entries = redis.pcall('HGETALL', KEYS[1])
for i = 1, #entries, 2 do
	local last = tonumber(string.match(entries[i + 1], '^0?(%d%d%d%d%d%d%d%d%d%d%d%d%d) %d') or '0')
	if last > now then
		answer[#answer + 1] = entries[i]
		answer[#answer + 1] = last - now
		answer[#answer + 1] = string.match(entries[i + 1], ' (.*)$')
	end
end
return answer
