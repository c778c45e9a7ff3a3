-- A part of lease-node.lua: notices that the node may have forgotten grants, as after a restart. It then begins a new
-- incarnation, which starts with a quarantine. The field 'cause' says why that incarnation began.

-- How an incarnation begins.
local function incarnation_rules()
	-- The node may have forgotten earlier grants, so it does not vote until the longest lease has ended.
	local function begin_incarnation(cause, began, guard, swept, had_incarnation, had_metadata)
		local votes = guard > 0 and began + guard * 1000 or 9007199254740991
		status = { began = text(began), votes = votes, guard = guard, swept = swept, cursor = '0', data = data_id, flag = '',
			has_metadata = true }
		keep_status()
		put('cause', cause)
		local keeper = metadata_rules()
		keeper.keep(keeper.first_metadata(had_incarnation, had_metadata))
		-- All connected instances then register their leases and lease times again
		redis.pcall('PUBLISH', key .. ':channel:births', 'born')
	end

	local function has_freed(info)
		return type(info) ~= 'string' or match(info, 'lazyfree_pending_objects:[1-9]')
			or match(info, 'lazyfreed_objects:[1-9]')
	end

	-- Since 7.4, Redis counts a flush only when its memory has been freed in the background, and never if the client has
	-- left by then. Any object that is freed in the background may therefore come from a flush. Another thread moves
	-- the objects from one counter to the other, so a single reading can miss them in both.
	local function may_hide_flush(info)
		local major, minor = match(info, 'redis_version:(%d+)%.(%d+)')
		return major and tonumber(major) * 1000 + tonumber(minor) >= 7004
			and (has_freed(info) or has_freed(redis.pcall('INFO', 'memory')))
	end

	-- The start of the process, if a server without a status cannot have forgotten a lock since then, and otherwise nil.
	-- Keys are lost with the process, with its role, by eviction or by commands that the server counts. A member of a
	-- cluster may have got the slot a moment ago, without the keys.
	local function blank_since()
		local info = redis.pcall('INFO', 'all')
		if type(info) ~= 'string' or may_hide_flush(info) then
			return nil
		end
		for _, command in ipairs({ 'flushall', 'flushdb', 'swapdb', 'debug', 'config|resetstat', 'config:' }) do
			if string.find(info, 'cmdstat_' .. command, 1, true) then
				return nil
			end
		end
		local uptime = match(info, 'uptime_in_seconds:(%d+)')
		if not uptime or match(info, 'cluster_enabled:1') or not match(info, 'master_replid2:0+%s')
			or not match(info, 'evicted_keys:0%s') then
			return nil
		end
		return now - math.max(tonumber(uptime) - 1, 0) * 1000000
	end

	return { begin_incarnation = begin_incarnation, blank_since = blank_since }
end

-- The flag of a marker; nil if the marker is from another run, or has a flag that this connection must take for a loss.
local function flag_of(marker)
	local flag = string.sub(marker, 1, #run) == run and string.sub(marker, #run + 1)
	return (flag == '' or takes_part and (flag == '+sealed2' or flag == '+sealed' or has_ended_early(flag))) and flag or nil
end

-- Why the node may have forgotten grants; nil if it has forgotten nothing. The id of the data changes when the server
-- becomes a master, but also when it gets its first replica, as for a backup. Only then it has had no other id before.
local function forgotten(began, data, flag)
	if number(began) > now then
		return 'clock_set'
	end
	if not flag then
		return 'restarted'
	end
	return data ~= data_id and not match(replication, 'master_replid2:0+%s') and 'replica' or nil
end

-- Returns the status of the node. The first call in a batch reads it, and begins a new incarnation if necessary.
local function node()
	if status then
		return status
	end
	local value = redis.call('HGET', key, 'node')
	local began, votes, guard, swept, cursor, data, marker = match(value or '', '^(%d+) (%d+) (%d+) (%d+) (%d+) (%x+) (.*)$')
	if not marker then
		local start = incarnation_rules()
		local since = not value and start.blank_since()
		start.begin_incarnation(since and 'new' or 'emptied', since or now, 0, 0, value, false)
		return status
	end
	local flag, has_metadata = flag_of(marker), match(guard, '^0%d') ~= nil
	local cause = forgotten(began, data, flag)
	if cause then
		incarnation_rules().begin_incarnation(cause, now, number(guard), number(swept), true, has_metadata)
		return status
	end
	status = { began = began, votes = number(votes), guard = number(guard), swept = number(swept), cursor = cursor,
		data = data_id, flag = flag, has_metadata = has_metadata }
	if data ~= data_id then
		keep_status()
	end
	return status
end

local function votes()
	return node().votes <= now or has_ended_early(status.flag)
end

-- Returns the answer of a node that is quarantined, or nil if the node votes.
local function quarantined()
	return not votes() and 'Q ' .. status.began or nil
end
