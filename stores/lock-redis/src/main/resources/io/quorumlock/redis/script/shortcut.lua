-- A part of lease-node.lua: the fast path for the usual operations, which take a free name and give it back while
-- nobody waits.
--
-- It exists only for speed. Under load, most of a node's time is spent in the script, and Lua creates every function
-- again for each batch. This file runs before any function is created, and returns if it has answered the whole batch.
-- It must therefore come before the rules, and can call none of them. It repeats these, so change both together:
--
-- flag_of, forgotten, votes   the node is in the same incarnation, and is not quarantined (incarnation.lua)
-- session, asking             the session is alive, and was last used on this connection (sessions.lua)
-- acquire ('a')               the name has no grant and no waiters, and the token is above fence_of and not is_ahead
-- release ('x')               the lease is the owner, has named no successor, and nobody waits
--
-- It never refuses. The first operation that it cannot answer with '+' or 'O', and all that follow it, are left to the
-- rules. So is a new name that sweeps.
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
