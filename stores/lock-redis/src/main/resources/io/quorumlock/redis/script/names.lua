-- A part of lease-node.lua: reads the record of a name, as NameRecord in Java, and tells who owns the name and which
-- tokens it accepts. Each name has a field:
--
-- n:<name>  fence, and of a grant: token, lease, session, and once it is yielded, the public id of the successor;
--           then a line for each lease that waits for the name: session, lease, token and fence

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

-- Like record_of, but fails the operation if the stored value is not ours.
local function known(name)
	return record_of(name) or error('WRONGVALUE', 0)
end

-- Returns the value that is stored for a name with a grant.
local function granted(fence, token, lease, id, waiters)
	return fence .. ' ' .. token .. ' ' .. lease .. ' ' .. id .. waiters
end

-- The node may have forgotten grants from before it began to vote, so all later tokens lie above that time.
local function fence_of(record)
	return math.max(number(record.fence), votes() and status.votes or 0, status.swept)
end

-- A fence may lie far ahead since a time in which the clock did. Without a token above it, the name would stay free
-- until then.
local function is_ahead(token, fence)
	return token > math.max(now, fence) + skew
end

local function is_owner(record, id, lease)
	return record.session == id and record.lease == lease
end

-- Returns the answer "taken" and the session of the owner, or nil if the name has no owner whose session is alive.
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
