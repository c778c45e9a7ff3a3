-- A part of lease-node.lua: reads and writes the sessions, as SessionRecord in Java. Each has a field:
--
-- s:<id>  highest connection number seen, incarnation of the node, end (in milliseconds), reply channel and public id
--         of the holder, with ':' in between; counts only in the same incarnation

local function keep_session(id, found)
	put('s:' .. id, text(found.connection) .. ':' .. node().began .. ':' .. text(found.last) .. ':' .. found.reply_channel
		.. ':' .. found.holder)
end

-- Nil if the session is not alive. One of a former incarnation is not, as the node may have forgotten grants and
-- releases under it.
local sessions = {}
local function session(id)
	local found = sessions[id]
	if found == nil then
		found = false
		local value = redis.call('HGET', key, 's:' .. id)
		if value then
			local seen, began, last, reply_channel, holder = match(value, '^(%d+):(%d+):(%d+):([^:]*):(.*)$')
			if not seen then
				error('WRONGVALUE', 0)
			end
			last = tonumber(last)
			if began == node().began and last > millis then
				found = { connection = tonumber(seen), last = last, reply_channel = reply_channel, holder = holder }
			end
		end
		sessions[id] = found
	end
	return found or nil
end

-- After a reconnect, an acquire of the old connection may arrive behind its own release, sent on the new one.
-- No instance would ever release such a grant, so a session accepts grants on its latest connection only.
local function asking(id)
	local found = session(id)
	if not found or found.connection > connection then
		return nil
	end
	if found.connection < connection then
		found.connection = connection
		keep_session(id, found)
	end
	return found
end
