-- A part of lease-node.lua: what a batch begins with, which is its arguments, the server's clock and the node's status.
--
-- KEYS[1]  the hash with all that the node knows, whose name also begins those of its channels
-- ARGV[1]  number of the client's connection, rising with every new one
-- ARGV[2]  how far a token may be ahead of this server's clock, in microseconds
-- ARGV[3]  how far the fence of a released name has to be behind it to be swept, in microseconds
-- ARGV[4]  run id of the server, different after every restart
-- ARGV[5]  1 if the connection takes part in the roll call, otherwise 0
-- ARGV[6]  and on: the operations, each a letter and its arguments
--
-- Lua's numbers are doubles, and tostring rounds them, so numbers are passed as text and stay below 2^53.
--
-- This file runs before shortcut.lua, which is fast because no function has been created yet. Define none here.

local match = string.match
local key, run, takes_part = KEYS[1], ARGV[4], ARGV[5] == '1'
local connection, skew, behind = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
local read = redis.call('TIME')
local now = tonumber(read[1]) * 1000000 + tonumber(read[2])
local millis = math.floor(now / 1000)

-- The answers so far, and where in ARGV the next operation begins.
local answers, at = {}, 6

-- One new name in so many causes a sweep. Its token and this server's clock choose it, so the nodes of a quorum sweep
-- for different names, and the caller does not wait for any of them. The number is a prime, because tokens often end
-- in 000.
local names_per_sweep = 61

-- The field 'node' as the batch finds it; see node-status.lua. All five are nil if it is missing or unreadable.
local began, voting, swept, data, marker = match(redis.call('HGET', key, 'node') or '',
	'^(%d+) (%d+) %d+ (%d+) %d+ (%x+) (.*)$')
local replication = tostring(redis.pcall('INFO', 'replication'))
