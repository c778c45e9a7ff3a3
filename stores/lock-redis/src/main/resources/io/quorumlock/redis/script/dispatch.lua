-- A part of lease-node.lua: runs the operations that the shortcut has left, each by the rule for its letter, and
-- returns the answers of the whole batch.
--
-- Answers: O ok, G gone, + granted, N no session, T taken, F free, S stale, A ahead, Q quarantined, V voting status,
-- R status and view, L names that are held, X not the owner, M a saved value, E failed without effect,
-- Y yielded: the successor, and T on a second line, K a sync record, P a page of the saved state, D rivals.
--
-- Under load, most of a node's time is spent in the script, and Lua creates every function again for each batch. So
-- rarely needed ones are created on demand, by functions such as rare_operations and queue_rules.

-- Two tables instead of one for each operation, as they are also created again for each batch.
local operations = { a = acquire, x = release, o = open, r = renew }
local arguments = { h = 2, b = 10, o = 4, r = 2, c = 1, a = 6, g = 5, k = 5, j = 5, x = 3, l = 1, n = 2, y = 4, s = 8,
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
